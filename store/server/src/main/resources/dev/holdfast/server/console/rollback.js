// Rolls names back, without silently undoing an edit that somebody else has made since.
import { prepare } from './actions.js';
import { call } from './api.js';
import { selection } from './journal.js';
import { conflict } from './live-name.js';
import { desiredLines } from './parts.js';

const MAX_VERSIONS = 1000;

async function readVersions(name) {
  const { contents = [] } = await call('RecordSetService/GetHistory', { name, page: { pageSize: MAX_VERSIONS } });
  return contents.map(one => ({ ...one, name }));
}

// A failover is no edit.
const lastEdit = versions => versions.find(one => !selection(one)) || versions[0];

const readLastEdits = seen => Promise.all(seen.map(async ({ name }) => lastEdit(await readVersions(name))));

// A version that the history no longer keeps has only its name and its generation.
const differ = (one, other, type) =>
  one.generation !== other.generation && (one.isForgotten || String(desiredLines(one, type)) !== String(desiredLines(other, type)));

// `seen` has the version of each of the request's names that the person wants to undo. `types` are those of which the dialog can pick one.
export async function rollBackStep(request, seen, { types, beforeTitle = 'You saw' } = {}) {
  const now = await readLastEdits(seen);
  const edited = now.filter((one, i) => differ(seen[i], one, request.type));
  // Without a generation, the store restores the previous records. After a later edit, those would be the very records to undo.
  const leavesEdited = !request.toGeneration;
  const endpoints = now.filter(one => !leavesEdited || !edited.includes(one)).map(({ name }) => name);
  const intro = edited.map(one => {
    const before = seen[now.indexOf(one)];
    return conflict(before.isForgotten ? undefined : before, one, {
      title: `${one.name} was edited again.`,
      beforeTitle,
      advice: leavesEdited && 'This rollback leaves the name as it is. To restore an earlier version, use the page of the name.',
    });
  });
  if (endpoints.length === 0) {
    return { title: 'Roll back', wide: true, preview: intro };
  }
  return prepare(
    { rollBack: { ...request, endpoints } },
    {
      types,
      intro,
      wide: edited.length > 0,
      warnings: leavesEdited ? [] : edited.map(({ name, author }) => `This rollback also undoes the later edit of ${name} by ${author}.`),
      isOvertaken: async () => (await readLastEdits(seen)).some((one, i) => differ(now[i], one, request.type)),
      overtaken: () => rollBackStep(request, seen, { types, beforeTitle }),
    },
  );
}

// The `undo` of a step that changes the existing names `bases`. With a `type`, only that record set is restored.
export const undoOf =
  (bases, type) =>
  ({ generation }) =>
    generation &&
    (async () => {
      const histories = await Promise.all(bases.map(({ name }) => readVersions(name)));
      const saved = histories.map(
        (versions, i) => versions.find(one => one.generation === generation) || { name: bases[i].name, generation, isForgotten: true },
      );
      const earlier = histories[0].find(one => Number(one.generation) < Number(generation)) || bases[0];
      const request = bases.length === 1 ? { toGeneration: earlier.generation, type } : {};
      return rollBackStep({ ...request, leaveUnfrozen: true }, saved, { beforeTitle: 'You saved' });
    });
