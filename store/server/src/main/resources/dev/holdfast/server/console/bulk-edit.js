// Edits several record sets in one form, with one preview and one transaction.

import { prepare } from './actions.js';
import { ApiError } from './api.js';
import { dependents } from './deletion.js';
import { checkbox, textField } from './fields.js';
import { comparison, conflict, planFilesNote, readName } from './live-name.js';
import { counted, tags } from './parts.js';
import { Component, h } from './preact.js';
import { readForEdit } from './record-changes.js';
import { keepsPolicy, RecordEditor, readDraft, wanted } from './record-editor.js';
import { undoOf } from './rollback.js';
import { readable } from './unicode.js';

const { div, h3 } = tags;

const NO_PROBLEMS = {};

// A row of the form has the `base` of its name, its `draft`, and the `initial` input of that draft.
const inputOf = ({ ttl, rows, isWeighted, dropsVariants, isDeleted }) => JSON.stringify([ttl, rows, isWeighted, Boolean(dropsVariants), Boolean(isDeleted)]);

// Rows of one name share its base.
const basesOf = rows => [...new Set(rows.map(({ base }) => base))];

// `problems` has the problems of each row by its index.
class BulkEditor extends Component {
  common = {};

  redraw = () => this.forceUpdate();

  setAllTtls = () => {
    for (const { draft, initialTtl } of this.props.rows) {
      draft.ttl = this.common.ttl || initialTtl;
    }
    this.redraw();
  };

  render({ rows, problems }) {
    return div(
      { class: 'bulk' },
      div(
        { class: 'value' },
        textField('TTL of all', this.common, 'ttl', {
          name: 'all-ttls',
          hint: 'Fills in each TTL below',
          width: 'medium',
          first: true,
          typed: this.setAllTtls,
        }),
      ),
      rows.map(({ base, draft }, i) =>
        div(
          { class: 'bulk-row', role: 'group', 'aria-label': `${base.name} ${draft.type}` },
          div(
            { class: 'bulk-title' },
            h3({ class: draft.isDeleted ? 'left-out' : undefined }, readable(`${base.name} ${draft.type}`)),
            checkbox('Delete', draft, 'isDeleted', this.redraw),
          ),
          !draft.isDeleted && h(RecordEditor, { draft, base, prefix: `${i}.`, problems: problems[i] || NO_PROBLEMS }),
        ),
      ),
    );
  }
}

// The record sets that the `changed` rows put. It throws the problems of all rows together.
async function readPuts(rows, changed) {
  const problems = {};
  const sets = await Promise.all(
    changed
      .filter(({ draft }) => !draft.isDeleted)
      .map(async row => {
        try {
          return wanted(await readDraft(row.draft, undefined, !keepsPolicy(row.draft, row.base)), row.draft, row.base);
        } catch (error) {
          if (!error.isOfForm) {
            throw new ApiError({ message: `${row.base.name} ${row.draft.type}: ${error.message}` });
          }
          problems[rows.indexOf(row)] = error.problems;
          return undefined;
        }
      }),
  );
  if (Object.keys(problems).length > 0) {
    throw new ApiError({ message: 'Some fields are not valid.', problems });
  }
  return sets;
}

// The form goes on from the live versions, with all that the person has typed.
async function rebased(rows, changed) {
  const before = basesOf(changed);
  const now = await Promise.all(before.map(({ name }) => readName(name)));
  const advice = 'Your input is below. Adapt it, or preview it as it is to replace the live record sets.';
  return bulkForm(
    rows.map(row => ({ ...row, base: now[before.indexOf(row.base)] || row.base })),
    now.map((one, i) => one.generation !== before[i].generation && conflict(before[i], one, { advice })),
  );
}

const bulkForm = (rows, notice) => ({
  title: 'Edit',
  subject: counted(rows.length, 'record set'),
  wide: true,
  fields: problems => [notice, h(BulkEditor, { rows, problems })],
  next: async () => {
    // A put of an untouched row would make it a manual change, and would lose to a colleague's edit for no reason.
    const changed = rows.filter(({ draft, initial }) => inputOf(draft) !== initial);
    if (changed.length === 0) {
      throw new ApiError({ message: 'You have not changed any of these record sets.' });
    }
    const bases = basesOf(changed);
    const keys = changed.filter(({ draft }) => draft.isDeleted).map(({ base, draft }) => ({ name: base.name, type: draft.type }));
    return prepare(
      { transact: { comparisons: bases.map(comparison), then: { put: await readPuts(rows, changed), delete: keys } } },
      {
        intro: planFilesNote(...bases),
        outro: dependents(bases, keys),
        deleted: keys.map(({ name }) => name),
        back: () => bulkForm(rows),
        overtaken: () => rebased(rows, changed),
        undo: undoOf(bases),
      },
    );
  },
});

// `keys` have the name and the type of each record set.
export async function bulkEditStep(keys) {
  const readings = new Map([...new Set(keys.map(({ name }) => name))].map(name => [name, readName(name)]));
  const rows = await Promise.all(keys.map(({ name, type }) => readForEdit(name, type, readings.get(name))));
  return bulkForm(rows.map(row => ({ ...row, initial: inputOf(row.draft), initialTtl: row.draft.ttl })));
}
