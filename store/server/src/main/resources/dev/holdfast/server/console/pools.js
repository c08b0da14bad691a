// The conditions of names, and the backends that planners check, by pool.
import { all, LOCAL } from './api.js';
import { conditionList, readConditions } from './conditions.js';
import { drained, readDrains } from './drains.js';
import { filterForm, filters, nameField } from './filters.js';
import { badge, cut, grid, loaded, part, tags, when } from './parts.js';
import { poll } from './polling.js';

const { div, h1, span } = tags;

const EVERY = 3000;
const MINUTE = 60 * 1000;
const MINUTES = 60;
const READ = 10000;

// The page is drawn again after every read, and thousands of rows would keep the browser busy all the time.
const ROWS = 200;

export function start(_, set) {
  set({ filter: () => set({}) });
  const polls = [
    poll(readConditions, (conditions, conditionsError) => set({ conditions, conditionsError }), EVERY),
    poll(readDrains, (drains, drainsError) => set({ drains, drainsError }), EVERY),
    poll(
      () => all('BackendService/ListBackends', { read: LOCAL }, 'backends', READ),
      (found, error) => set({ backends: found?.entries, more: found?.more, error }),
      EVERY,
    ),
  ];
  return () => polls.forEach(one => one.stop());
}

// The last hour, with one mark for each run of equal minutes. The node knows only what it has seen since its start.
function health({ changes = [] }) {
  const times = changes.map(change => ({ at: Date.parse(change.at), down: change.down }));
  const marks = Array.from({ length: MINUTES }, (_, i) => {
    const end = Date.now() - (MINUTES - 1 - i) * MINUTE;
    const earlier = times.filter(({ at }) => at <= end);
    return earlier.length === 0 ? 'unknown' : earlier.at(-1).down || earlier.some(({ at, down }) => down && at > end - MINUTE) ? 'down' : 'up';
  });
  const down = marks.filter(mark => mark === 'down').length;
  const starts = [...marks.keys()].filter(i => marks[i] !== marks[i - 1]);
  return span(
    { class: 'health', role: 'img', 'aria-label': `down in ${down} of the last ${MINUTES} minutes` },
    starts.map((start, i) => span({ class: marks[start], style: { flexGrow: (starts[i + 1] ?? MINUTES) - start } })),
  );
}

function state({ down, old, unchecked }) {
  if (unchecked) {
    return badge('', 'unchecked');
  }
  const text = down ? 'down' : 'up';
  return old ? badge('', `${text}, stale`) : badge(down ? 'bad' : 'good', text);
}

function next({ down, old, unchecked, reportsToChange = 0 }) {
  if (old || unchecked) {
    return 'unchanged until a planner with the required role checks it';
  }
  const planners = reportsToChange === 1 ? '1 more planner reports' : `${reportsToChange} more planners report`;
  return `counts as ${down ? 'down' : 'up'} until ${planners} it ${down ? 'up' : 'down'}`;
}

const VOTES = { VOTE_STATE_SILENT: ' (silent)', VOTE_STATE_UNCONFIRMED: ' (not confirmed yet)' };

const reports = ({ results = [], notCounted = [] }) =>
  [...results, ...notCounted].map(({ planner, down, problem, since, vote }) =>
    div({}, `${planner}: ${vote === 'VOTE_STATE_LOST' ? 'without a vote' : down ? problem || 'down' : 'up'}`, since && [' since ', when(since)], VOTES[vote]),
  );

// Each backend once for each of its pools, if the pool or the check contains `text`. Pools with a backend that is down come first.
function rows(backends, text = '') {
  const found = backends
    .flatMap(backend => (backend.pools || ['no pool']).map(pool => ({ pool, backend })))
    .filter(({ pool, backend }) => `${pool} ${backend.check}`.toLowerCase().includes(text.toLowerCase()));
  const harmed = new Set(found.filter(({ backend }) => backend.down).map(({ pool }) => pool));
  return found.sort(
    (a, b) => harmed.has(b.pool) - harmed.has(a.pool) || (a.pool > b.pool) - (a.pool < b.pool) || Boolean(b.backend.down) - Boolean(a.backend.down),
  );
}

function poolList(backends, more) {
  const found = rows(backends, filters().text);
  const shown = found.slice(0, ROWS);
  return [
    cut(more, `This page reads only the first ${backends.length} backends, so pools may be missing or incomplete. 'holdfast health' lists all.`),
    cut(found.length > ROWS, `Only ${ROWS} of ${found.length} rows are shown. Search for a pool or an address to see others.`),
    found.length === 0 && grid('Pools', [], [], backends.length === 0 ? 'No planner reports backends' : 'No pool or check contains this text'),
    [...new Set(shown.map(({ pool }) => pool))].map(pool =>
      part(
        pool,
        grid(
          pool,
          ['check', 'state', 'last hour', 'weight', 'reports', 'next'],
          shown
            .filter(row => row.pool === pool)
            .map(({ backend }) => [backend.check, state(backend), health(backend), backend.weight || '–', reports(backend), next(backend)]),
        ),
      ),
    ),
  ];
}

export const view = ({ backends, more, error, conditions, conditionsError, drains, drainsError, filter }) =>
  div(
    {},
    h1({}, 'Pools'),
    conditionList(conditions, conditionsError),
    Boolean(drainsError || drains?.entries.length) && drained(drains, drainsError),
    filterForm('Search', filter, nameField('Part of a pool or check', 'text', { type: 'search' })),
    loaded(backends, error, () => poolList(backends, more)),
  );
