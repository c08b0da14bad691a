// The past of one name: the edits that a rollback can restore, from the store, and every change, from the journal.

import { all, findPlan, LOCAL, unlessMissing } from './api.js';
import { offer } from './dialog.js';
import { chosenSpan, filterForm, spanFields } from './filters.js';
import { author, changedRecords, failOverCause, followJournal, journalTable, otherChanges, reasonOf, selection } from './journal.js';
import { badge, desiredLines, grid, inWholeSeconds, loaded, part, planLink, planReason, tags, when } from './parts.js';
import { rollBackStep } from './rollback.js';

const { a, div, p } = tags;

const UNDOS = { RollBack: 'rollback', AbortRollOut: 'abort' };

// A failover is no edit: it leaves the desired state as it is, so there is nothing to restore.
export async function readEdits(name) {
  const { entries = [] } = (await unlessMissing(all('RecordSetService/GetHistory', { name, read: LOCAL }, 'contents'))) || {};
  return Promise.all(entries.filter(one => !selection(one)).map(async edit => ({ ...edit, plan: await findPlan(edit.editGeneration || edit.generation) })));
}

export const followHistory = (name, done) => followJournal({ names: [name], changesOnly: true, ...chosenSpan() }, done);

function desiredState(edit) {
  const texts = desiredLines(edit);
  return texts.length > 0
    ? div(
        { class: 'records' },
        texts.map(text => div({}, text)),
      )
    : 'no records';
}

export const editList = ({ name, edits, editsError, set }, user) =>
  part(
    'Edits',
    loaded(edits, editsError, () => {
      const types = [...new Set(edits.flatMap(({ recordSets = [] }) => recordSets.map(({ type }) => type)))];
      return grid(
        'Edits',
        ['edit', 'when', 'by', 'reason', 'desired state', 'restore'],
        edits.map(({ plan, ...edit }, i) => [
          plan ? planLink(plan.generation) : `generation ${edit.editGeneration || edit.generation}`,
          when(edit.enactedAt),
          (plan || edit).author,
          (plan && planReason(plan)) || inWholeSeconds(edit.reason),
          desiredState(edit),
          i === 0
            ? badge('good', 'in force')
            : user.mayChange && offer('Roll back to this …', () => rollBackStep({ toGeneration: edit.generation }, [{ ...edits[0], name }], { types }), set),
        ]),
        'The store has no edit of this name.',
      );
    }),
  );

const origin = ({ enactedPlan, command }, { generation }) =>
  enactedPlan ? planLink(enactedPlan) : [UNDOS[command] || command, generation && div({ class: 'quiet' }, `generation ${generation}`)];

const rows = entry =>
  (entry.changes || [{}]).map(change => [
    when(entry.at),
    selection(change) || origin(entry, change),
    author(entry),
    selection(change) ? failOverCause(change) : reasonOf(entry),
    entry.changes ? changedRecords(change) : otherChanges(entry, []),
  ]);

export const historyList = ({ name, journal, journalError, searchHistory }) =>
  part(
    'History',
    filterForm('Filter', searchHistory, spanFields()),
    journalTable(journal, journalError, 'History', ['when', 'what', 'by', 'reason', 'change'], rows, 'No change'),
    p({}, a({ href: `#/audit?name=${encodeURIComponent(name)}` }, 'The audit log also has the freezes and refusals at this name.')),
  );
