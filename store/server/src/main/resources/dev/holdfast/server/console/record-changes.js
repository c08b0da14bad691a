// Adds and removes values, and edits record sets. Each change is a compare-and-swap on the generation of the name that its dialog has read.

import { prepare } from './actions.js';
import { ApiError } from './api.js';
import { deleteStep } from './deletion.js';
import { comparison, conflict, has, planFilesNote, planFilesPlace, policyOf, precondition, readName, recordSetOf } from './live-name.js';
import { problem, tags } from './parts.js';
import { h } from './preact.js';
import { keepsPolicy, newDraft, RecordEditor, readDraft, wanted } from './record-editor.js';
import { undoOf } from './rollback.js';

const { p } = tags;

// A second value of these types cannot stand beside the first, so adding one offers to replace it.
const SINGLE_VALUED = ['CNAME', 'DNAME'];

// How often the change of one value starts again from the live record set, after other writers were faster.
const MAX_RETRIES = 10;

// A new name has no earlier version, so its undo is a deletion, which needs no dialog.
const undoing = (base, set, type) =>
  base.recordSets
    ? { undo: undoOf([base], type) }
    : {
        undo:
          ({ generation }) =>
          () =>
            deleteStep([{ name: base.name, type: set.type }], [{ generation, recordSets: [set] }], { isDecided: true }),
        undoesAtOnce: true,
      };

const form = (draft, { zone, base, notice }, next) => ({
  title: base ? 'Edit' : 'Add a record to',
  subject: base?.name || zone,
  wide: true,
  fields: problems => [notice, base && planFilesNote(base), h(RecordEditor, { draft, base, zone, problems })],
  next,
});

// The form goes on from the live version `now`, with all that the person has typed.
function rebased(draft, edited, { before, now, mine, title }) {
  Object.assign(draft, { name: now.name, comparedType: mine.type });
  const advice = 'Your input is below. Adapt it, or preview it as it is to replace the live record set.';
  return editForm(draft, now, edited, conflict(before, now, { title, mine, advice }));
}

const existing = (now, mine) => ({ now, mine, title: `${now.name} already has a record set of type ${mine.type}.` });

// `edited` is the type of the record set that the form replaces.
const editForm = (draft, base, edited, notice) =>
  form(draft, { base, notice }, async () => {
    const typed = await readDraft(draft, undefined, !keepsPolicy(draft, base));
    if (has(base, typed.type) && typed.type !== edited && typed.type !== draft.comparedType) {
      return rebased(draft, edited, existing(base, typed));
    }
    const set = wanted(typed, draft, base);
    const makeStatic = Boolean(draft.isStatic);
    const changesType = edited !== set.type && has(base, edited);
    return prepare(
      changesType
        ? { transact: { comparisons: [comparison(base)], then: { delete: [{ name: base.name, type: edited }], put: [set] }, makeStatic } }
        : { put: { recordSets: [set], preconditions: [precondition(base)], makeStatic } },
      {
        subject: `${base.name} ${set.type}`,
        intro: planFilesNote(base),
        back: () => editForm(draft, base, edited),
        overtaken: async () => rebased(draft, edited, { before: base, now: await readName(base.name), mine: set }),
        ...undoing(base, set, changesType ? undefined : set.type),
      },
    );
  });

// The name, and the draft of its record set of this type.
export async function readForEdit(name, type, reading = readName(name)) {
  const base = await reading;
  const live = recordSetOf(base, type) || policyOf(base, type);
  if (!live) {
    throw new ApiError({ message: `${name} no longer has a record set of type ${type}.` });
  }
  return { base, draft: await newDraft(name, live) };
}

export async function editStep(name, type) {
  const { base, draft } = await readForEdit(name, type);
  return editForm(draft, base, type);
}

// Why single values of this record set cannot change, and where it is edited instead. It is undefined for plain values.
function notPlain(base, type) {
  const policy = policyOf(base, type);
  const subject = `The ${type} record set of ${base.name}`;
  const message = policy
    ? `${subject} gets its values from ${policy.target ? 'an ALIAS. Edit its target' : 'pools. Edit their members'} in the plan file.`
    : recordSetOf(base, type)?.variants &&
      `${subject} has variants, so a single value would apply to only some clients. ` +
        'Edit the variants in the plan file or through the API, and the default rule with "Edit" in its row.';
  return message && [problem({ message }), planFilesPlace(base)];
}

// Case matters only in quoted text.
const isSameValue = (one, other) => (one.includes('"') ? one === other : one.toLowerCase() === other.toLowerCase());

// The record set with the values at these `entries`, each a value with its weight.
const withEntries = (set, entries, isWeighted) => ({
  ...set,
  values: entries.map(([value]) => value),
  weights: isWeighted ? entries.map(([, weight]) => weight) : undefined,
});

const entriesOf = ({ values = [], weights = [] }) => values.map((value, i) => [value, weights[i] ?? 1]);

// Puts `set`, which differs from its version in `base` by single values. If another writer is faster, `again` applies the same difference to
// that writer's version, so both changes stay.
const putValues = (base, set, retries, again, { intro, ...extras }) =>
  prepare(
    { put: { recordSets: [set], preconditions: [precondition(base)] } },
    {
      intro: [planFilesNote(base), intro],
      isDecided: retries > 0,
      overtaken: () =>
        retries < MAX_RETRIES
          ? again(retries + 1)
          : Promise.reject(
              new ApiError({
                message: `Other writers were faster at ${base.name} ${MAX_RETRIES + 1} times in a row. Nothing of your change was saved; try it again.`,
              }),
            ),
      ...undoing(base, set, set.type),
      ...extras,
    },
  );

async function addition(typed, draft, back, retries = 0) {
  const { name, type } = typed;
  const base = await readName(name);
  const live = recordSetOf(base, type);
  const again = count => addition(typed, draft, back, count);
  if (!has(base, type)) {
    return putValues(base, typed, retries, again, { title: 'Add', back });
  }
  const heading = { title: 'Add', subject: `to ${name} ${type}`, back };
  if (notPlain(base, type)) {
    return { ...heading, preview: notPlain(base, type) };
  }
  const added = entriesOf(typed).filter(([value]) => !live.values.some(one => isSameValue(one, value)));
  if (added.length === 0) {
    return { ...heading, preview: p({}, `Nothing changes, because the record set already has ${typed.values.length === 1 ? 'this value' : 'these values'}.`) };
  }
  if (SINGLE_VALUED.includes(type) && !live.weights) {
    return rebased(draft, undefined, existing(base, typed));
  }
  const ttlSeconds = draft.isTtlTyped ? typed.ttlSeconds : live.ttlSeconds;
  const set = withEntries({ name, type, ttlSeconds }, [...entriesOf(live), ...added], live.weights || typed.weights);
  const intro = p({}, 'The record set keeps its other values', draft.isTtlTyped ? '.' : `, and its TTL of ${ttlSeconds || 0} s.`);
  return putValues(base, set, retries, again, { ...heading, intro });
}

const addForm = (draft, zone) => form(draft, { zone }, async () => addition(await readDraft(draft, zone, true), draft, () => addForm(draft, zone)));

// `name` is what the form proposes.
export const addStep = async (zone, name = '') => addForm(await newDraft(name), zone);

export async function removeStep(name, type, value, retries = 0) {
  const base = await readName(name);
  const live = recordSetOf(base, type);
  const heading = { title: 'Remove', subject: `a value from ${name} ${type}` };
  if (notPlain(base, type)) {
    return { ...heading, preview: notPlain(base, type) };
  }
  if (!live?.values.includes(value)) {
    return { ...heading, preview: p({}, 'Nothing changes, because the record set no longer has this value.') };
  }
  const left = entriesOf(live).filter(([one]) => one !== value);
  if (left.length === 0) {
    return deleteStep([{ name, type }]);
  }
  const intro = p({}, 'The record set keeps its other values.');
  return putValues(base, withEntries({ ...live, name }, left, live.weights), retries, count => removeStep(name, type, value, count), { ...heading, intro });
}
