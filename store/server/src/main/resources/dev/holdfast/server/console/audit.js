// The audit log, from the journal: search by words, name and time, and follow new entries. The address holds the search.
import { absolute, chosenSpan, filterForm, filters, nameField, setFilters, spanFields } from './filters.js';
import {
  author,
  changedNames,
  changedRecords,
  failOverCause,
  followJournal,
  journalTable,
  otherChanges,
  reasonOf,
  selection,
  shownChanges,
} from './journal.js';
import { badge, inWholeSeconds, subjects, tags, when } from './parts.js';

const { div, form, h1, input, label } = tags;

const CHANGES_SHOWN = 3;
const TYPING_PAUSE = 300;

export function start(initial, set) {
  let text = initial;
  let followed;
  let pause;
  const search = () => {
    followed?.stop();
    set({ text, journal: null, error: null });
    const { name } = filters();
    followed = followJournal({ words: text.split(/\s+/).filter(Boolean), names: name ? [absolute(name)] : [], ...chosenSpan() }, (journal, error) =>
      set({ journal, error }),
    );
  };
  const typed = words => {
    text = words;
    setFilters({}, `#/audit/${encodeURIComponent(text)}`);
    set({ text });
    clearTimeout(pause);
    pause = setTimeout(search, TYPING_PAUSE);
  };
  set({ search, typed });
  search();
  return () => {
    clearTimeout(pause);
    followed.stop();
  };
}

function result(entry) {
  const shown = shownChanges(entry, CHANGES_SHOWN);
  return [
    entry.accepted && entry.result,
    (entry.refusals || !entry.accepted) &&
      div({}, badge('bad', entry.accepted ? 'refused in part' : 'refused'), ' ', inWholeSeconds((entry.refusals || []).join('; '))),
    shown.map(change => div({}, changedNames(change), changedRecords(change), selection(change) && failOverCause(change))),
    otherChanges(entry, shown),
  ];
}

const row = entry => [when(entry.at), author(entry), entry.command, subjects(entry.subjects), reasonOf(entry), result(entry)];

export const view = ({ text = '', search, typed, journal, error }) =>
  div(
    {},
    h1({}, 'Audit'),
    form(
      { role: 'search', onSubmit: event => event.preventDefault() },
      label({}, 'Search ', input({ type: 'search', value: text, onInput: event => typed(event.target.value) })),
    ),
    filterForm('Filter', search, nameField('Name', 'name'), spanFields()),
    journalTable(journal, error, 'Audit', ['when', 'principal', 'command', 'subject', 'reason', 'result'], entry => [row(entry)], 'No entry'),
  );
