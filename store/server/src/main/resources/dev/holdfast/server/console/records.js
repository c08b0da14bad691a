// Lists the records of a zone or of the whole store, with filters and pages. The address holds both.
import { call, LOCAL, readForm } from './api.js';
import { textField } from './fields.js';
import { absolute, filters, setFilters } from './filters.js';
import { clock, counted, endpointLink, loaded, tags } from './parts.js';
import { poll } from './polling.js';
import { readTypes, typeOptions } from './record-editor.js';
import { recordTable } from './record-rows.js';

const { button, div, form, label, nav, option, p, select } = tags;

const SHOWN = 50;
const EVERY = 5000;
const TYPING_PAUSE = 250;

// The node's name for the field of each filter.
const FILTERS = { name: 'selection.name_part', type: 'types[0]', value: 'value', text: 'value_part' };

const isFiltered = query => Object.keys(FILTERS).some(name => query[name]);

// A part of the store that the user may list, as the address has it.
const scopeName = ({ zone, under }) => zone || (under && `*.${under}`) || '';

// Follows one page, and returns the poll. A search may have to go through a million names, so it runs only once, in as many calls as
// the node needs. After that, only the names that it has found are read again.
function followPage(zone, query, done) {
  let page = { entries: [], next: query.page || '', examined: 0, isSearching: true };
  let selections;
  const list = async (selection, pageSize, pageToken) => {
    const scope = selections.find(one => scopeName(one) === query.scope) || selections[0] || { zone };
    const {
      endpoints = [],
      details,
      nextPageToken = '',
      examinedCount = 0,
    } = await call('RecordSetService/ListRecordSets', {
      selection: { ...scope, namePart: query.name, ...selection },
      types: query.type ? [query.type] : [],
      value: query.value,
      valuePart: query.text,
      withDetails: true,
      page: { pageSize, pageToken },
      read: LOCAL,
    });
    return { entries: endpoints.map((endpoint, i) => ({ endpoint, details: details[i] })), next: nextPageToken, examined: Number(examinedCount) };
  };
  const polled = poll(
    async () => {
      selections ||= (await readForm('controls', { zone })).selections;
      if (page.isSearching || !isFiltered(query)) {
        const before = page.isSearching ? page : { entries: [], next: query.page, examined: 0 };
        const { entries, next, examined } = await list({}, SHOWN - before.entries.length, before.next);
        const all = [...before.entries, ...entries];
        page = { entries: all, next, examined: before.examined + examined, isSearching: Boolean(next) && all.length < SHOWN, at: new Date().toISOString() };
      } else if (page.entries.length > 0) {
        page = { ...page, entries: (await list({ names: page.entries.map(({ details }) => details.name) }, SHOWN)).entries };
      }
      const controls = await readForm('controls', { zone, names: [...new Set(page.entries.map(({ details }) => details.name))] });
      if (page.isSearching) {
        polled.refresh();
      }
      return { ...page, ...controls, query };
    },
    done,
    EVERY,
  );
  return polled;
}

// Gives the view `records` and the functions of `recordList`. `zone` is empty for the whole store. It returns the function that stops.
export function startRecords(zone, set) {
  const typed = filters();
  // The API's page tokens only lead forward, so these are the tokens of the pages that the user has come through.
  let trail = [];
  let followed;
  let pause;
  const selected = new Map();
  const search = () => {
    followed?.stop();
    set({ isStale: true });
    followed = followPage(zone, filters(), (records, recordsError) => set({ ...(records && { records }), recordsError, isStale: false }));
  };
  const applyFilters = () => {
    clearTimeout(pause);
    trail = [];
    setFilters({ ...Object.fromEntries([...Object.keys(FILTERS), 'scope'].map(name => [name, typed[name]?.trim()])), page: '' });
    search();
  };
  const turn = (page, pagesBefore) => {
    trail = pagesBefore;
    setFilters({ page });
    search();
    const table = document.querySelector('.record-table .wide');
    table?.focus({ preventScroll: true });
    table?.closest('section').scrollIntoView();
  };
  set({
    set,
    typed,
    selected,
    afterChange() {
      selected.clear();
      search();
    },
    applyFilters,
    applySoon() {
      clearTimeout(pause);
      pause = setTimeout(applyFilters, TYPING_PAUSE);
    },
    pager: {
      hasTrail: () => trail.length > 0,
      forward: token => turn(token, [...trail, filters().page || '']),
      back: () => turn(trail.at(-1) || '', trail.slice(0, -1)),
    },
  });
  search();
  // Without the list of types, the filter offers the common ones. The read of the records reports a node that fails.
  readTypes().then(
    types => set({ types }),
    () => {},
  );
  return () => {
    clearTimeout(pause);
    followed.stop();
  };
}

function filterForm({ typed, types = [], records, applyFilters, applySoon }, problems) {
  const field = (text, name, more) => textField(text, typed, name, { name: `filter-${name}`, problem: problems[FILTERS[name]], typed: applySoon, ...more });
  const choice = (text, name, value, width, options) =>
    div(
      { class: `field ${width}` },
      label({ for: `filter-${name}` }, text),
      select(
        {
          id: `filter-${name}`,
          value,
          onChange: event => {
            typed[name] = event.target.value;
            applyFilters();
          },
        },
        options,
      ),
    );
  const clear = () => {
    Object.keys(FILTERS).forEach(name => {
      typed[name] = '';
    });
    applyFilters();
    document.querySelector('input[type=search]').focus();
  };
  const scopes = records && !records.mayReadAll ? records.selections.map(scopeName) : [];
  return form(
    {
      role: 'search',
      class: 'record-filters',
      onSubmit: event => {
        event.preventDefault();
        applyFilters();
      },
    },
    scopes.length > 0 &&
      choice(
        'Your scope',
        'scope',
        typed.scope || scopes[0],
        '',
        scopes.map(name => option({ value: name }, name)),
      ),
    field('Part of the name', 'name', { type: 'search' }),
    choice('Record type', 'type', typed.type || '', 'narrow', [option({ value: '' }, 'all'), typeOptions(types, typed.type)]),
    field('Points to', 'value', { placeholder: 'address, network or name' }),
    field('Value contains', 'text'),
    div({ class: 'actions' }, button({}, 'Search'), isFiltered(filters()) && button({ type: 'button', onClick: clear }, 'Clear')),
  );
}

function emptyText({ query, isSearching }) {
  if (isSearching) {
    return 'Nothing is found so far.';
  }
  if (query.page) {
    return 'There are no further records.';
  }
  if (!isFiltered(query)) {
    return 'There are no records.';
  }
  return [
    'No record set matches. ',
    query.value && '"Points to" takes a whole address, network or name; for a part of a value, use "Value contains". ',
    query.name?.includes('.') && ['A wildcard may answer for this name. See why DNS answers as it does for ', endpointLink(absolute(query.name))],
  ];
}

const footer = ({ entries, next, examined, isSearching, query, at }, { hasTrail, forward, back }, isStale) =>
  div(
    { class: 'pager' },
    p(
      { class: 'quiet', role: 'status' },
      isSearching
        ? `Searching: ${examined.toLocaleString('en')} names examined.`
        : entries.length > 0 && `${counted(entries.length, 'name')}${next || query.page ? ' on this page' : ''}.`,
      !isSearching && isFiltered(query) && [' Names that begin to match after ', clock(at), ' appear when you search again.'],
    ),
    (query.page || next) &&
      nav(
        { 'aria-label': 'Pages of records', class: 'actions' },
        button({ disabled: !query.page || isStale, onClick: back }, hasTrail() || !query.page ? 'Previous page' : 'First page'),
        button({ disabled: !next || isSearching || isStale, onClick: () => forward(next) }, 'Next page'),
      ),
  );

export function recordList(data) {
  const { records, recordsError, isStale, pager, selected, set } = data;
  const problems = recordsError?.problems || {};
  const isAtField = ['name', 'value', 'text'].some(name => problems[FILTERS[name]]);
  return [
    filterForm(data, problems),
    !isAtField &&
      loaded(records, recordsError, () =>
        div(
          { 'aria-busy': isStale },
          recordTable(records, { wantedType: records.query.type, empty: emptyText(records), selected }, set),
          footer(records, pager, isStale),
        ),
      ),
  ];
}
