// Adds, edits and deletes record sets. Each change is a compare-and-swap on the generation of the name that its dialog has read.

import { prepare } from './actions.js';
import { ApiError, call, LOCAL } from './api.js';
import { clock, lines, policyLines, tags, version } from './parts.js';
import { h } from './preact.js';
import { keepsPolicy, newDraft, policyOf, RecordEditor, readDraft, recordSetOf } from './record-editor.js';

const { code, div, h3, p, strong } = tags;

// The name with its records, its generation and its plan files. A name that never had records has only its `name`.
async function readName(name) {
  const [{ endpoints: [live] = [] }, { details: [details] = [] }] = await Promise.all([
    call('RecordSetService/GetRecordSets', { names: [name] }),
    call('RecordSetService/ListRecordSets', { selection: { names: [name] }, withDetails: true }),
  ]);
  const { source, filesZone } = details || {};
  // The head only adds to a note, and a client with a narrow scope may be unable to read it.
  const { heads: [head] = [] } = source ? await call('SourceService/ListHeads', { source, zone: filesZone, read: LOCAL }).catch(() => ({})) : {};
  return { ...live, name, details, head };
}

const has = (base, type) => Boolean(recordSetOf(base, type) || policyOf(base, type));

function planFilesNote({ zone, details: { owner, source, filesZone = zone } = {}, head = {} }) {
  const stem = filesZone?.replaceAll('%', '%25').replaceAll('/', '%2F');
  return (
    owner === 'NAME_OWNER_PLAN_FILES' &&
    div(
      { class: 'aside' },
      p(
        {},
        strong({}, 'Plan files own this name. '),
        'Look for it in ',
        code({}, `${stem}yaml`),
        ', ',
        code({}, `${stem}zone`),
        ' or ',
        code({}, `${stem}/`),
        head.filesLocation && [' of ', code({}, head.filesLocation)],
        source && ` (source ${source})`,
        version(head.version) && `, at ${version(head.version)}`,
        '.',
      ),
      p({}, 'This is a manual change. It stays until the files change this record set, or until you give the name back to them.'),
    )
  );
}

function contents(title, { generation, recordSets, definition }, marks = () => undefined) {
  const texts = [...lines(recordSets), ...policyLines(definition)];
  return div(
    { role: 'group', 'aria-label': title },
    h3({}, title, generation && ` (generation ${generation})`),
    div({ class: 'records' }, texts.length > 0 ? texts.map(text => div({ class: marks(text) }, text)) : 'no records'),
  );
}

const lastWriter = ({ author, reason, enactedAt, cause }) =>
  author &&
  p(
    {},
    `${cause && cause !== 'CHANGE_CAUSE_UNDO' ? 'The store selected another answer' : `${author} changed it`} at `,
    clock(enactedAt),
    reason ? `: ${reason}` : '.',
  );

// `mine` is the record set that the person wanted to save, and is absent for a deletion.
function conflict(title, before, now, mine) {
  const earlier = lines(before?.recordSets);
  return div(
    { class: 'conflict', role: 'alert' },
    p({}, strong({}, title), ' Nothing of your change was saved.'),
    lastWriter(now),
    div(
      { class: 'versions' },
      before && contents('You started from', before),
      contents('Live now', now, text => (before && !earlier.includes(text) ? 'added' : undefined)),
      mine && contents('Your version', { recordSets: [mine] }),
    ),
    p({}, mine ? 'Your input is below. Adapt it, or preview it as it is to replace the live record set.' : 'The preview below is for the live version.'),
  );
}

const OVERTAKEN = 'The name has changed in the meantime.';

const precondition = ({ name, generation, recordSets }) => (recordSets ? { name, generation } : { name, present: false });

const comparison = ({ name, generation, recordSets }) => (recordSets ? { name, generation } : { name, exists: false });

// Restores the version before the change. A new name has no such version, so its rollback is a deletion.
const undo =
  (base, type) =>
  ({ generation }) =>
    generation &&
    (async () => {
      const { name } = base;
      if (!base.recordSets) {
        return prepare(
          { delete: { keys: [{ name, type }], preconditions: [{ name, generation }] } },
          { intro: p({}, 'The name had no records before, so the rollback deletes this record set.') },
        );
      }
      const { contents: versions = [] } = await call('RecordSetService/GetHistory', { name, page: { pageSize: 1000 } });
      const earlier = versions.find(one => Number(one.generation) < Number(generation)) || base;
      return prepare({ rollBack: { endpoints: [name], toGeneration: earlier.generation, type, leaveUnfrozen: true } });
    });

// What the form does not show stays as it is: the variants, and the answer of a routing policy, whose repetition changes only the TTL.
function wanted(typed, draft, base) {
  const live = recordSetOf(base, typed.type);
  if (!keepsPolicy(draft, base)) {
    return { ...typed, variants: draft.dropsVariants ? undefined : live?.variants };
  }
  if (!live) {
    throw new ApiError({ message: 'The record set has no answer at present, so only its plan file can change its TTL.' });
  }
  return { ...live, name: typed.name, ttlSeconds: typed.ttlSeconds };
}

// The form. `edited` is the type of the record set that it replaces. While the name can be typed, there is a `zone` and no `base`.
function formStep(draft, { zone, base, edited, notice }) {
  // The form goes on from the live version, with all that the person has typed.
  const rebased = (title, before, now, mine) => {
    Object.assign(draft, { name: now.name, comparedType: mine.type });
    return formStep(draft, { base: now, edited, notice: conflict(title, before, now, mine) });
  };
  const next = async () => {
    const typed = await readDraft(draft, zone, !keepsPolicy(draft, base));
    const from = base || (await readName(typed.name));
    if (has(from, typed.type) && typed.type !== edited && typed.type !== draft.comparedType) {
      return rebased(`${from.name} already has a record set of type ${typed.type}.`, undefined, from, typed);
    }
    const set = wanted(typed, draft, from);
    const makeStatic = Boolean(draft.isStatic);
    const changesType = edited !== set.type && has(from, edited);
    return prepare(
      changesType
        ? { transact: { comparisons: [comparison(from)], then: { delete: [{ name: from.name, type: edited }], put: [set] }, makeStatic } }
        : { put: { recordSets: [set], preconditions: [precondition(from)], makeStatic } },
      {
        intro: planFilesNote(from),
        back: () => formStep(draft, { zone, base, edited }),
        overtaken: async () => rebased(OVERTAKEN, from, await readName(from.name), set),
        undo: undo(from, changesType ? undefined : set.type),
      },
    );
  };
  return {
    title: base ? 'Edit' : 'Add a record set to',
    subject: base?.name || zone,
    wide: true,
    fields: problems => [notice, base && planFilesNote(base), h(RecordEditor, { draft, base, zone, problems })],
    next,
  };
}

export const addStep = async zone => formStep(await newDraft(''), { zone });

export async function editStep(name, type) {
  const base = await readName(name);
  const live = recordSetOf(base, type) || policyOf(base, type);
  if (!live) {
    throw new ApiError({ message: `${name} no longer has a record set of type ${type}.` });
  }
  return formStep(await newDraft(name, live), { base, edited: type });
}

export async function deleteStep(name, type, before) {
  const base = await readName(name);
  return prepare(
    { delete: { keys: [{ name, type }], preconditions: [precondition(base)] } },
    {
      intro: [before && conflict(OVERTAKEN, before, base), planFilesNote(base)],
      overtaken: () => deleteStep(name, type, base),
      undo: undo(base, type),
    },
  );
}
