// The backends that planners check, by pool.
import { LOCAL, all, call } from './api.js';
import { drained, readDrains } from './drains.js';
import { badge, cut, difference, endpointLink, grid, loaded, part, problem, records, tags, when } from './parts.js';
const { div, h1, span } = tags;

const EVERY = 3000;
const MINUTE = 60 * 1000;
const MINUTES = 60;
const SHOWN = 10000;

// The most names that one call may read.
const NAMES = 1000;

// Planners name a pool by its record: `web.eu.example. A main`.
const recordOf = pool => (pool.match(/^(\S+\.) (A|AAAA) /) || []).slice(1);

// The live record sets of the endpoints with pools, by name.
async function answers(backends) {
  const names = [...new Set(backends.flatMap(({ pools = [] }) => pools.flatMap(pool => recordOf(pool).slice(0, 1))))];
  const live = {};
  for (let from = 0; from < names.length; from += NAMES) {
    const { endpoints = [] } = await call('RecordSetService/GetRecordSets', { names: names.slice(from, from + NAMES), read: LOCAL });
    endpoints.forEach(endpoint => { live[endpoint.name] = endpoint.recordSets || []; });
  }
  return live;
}

export function start(_, set) {
  let busy = false;
  const load = async () => {
    if (busy) {
      return;
    }
    busy = true;
    try {
      const { entries: backends, more } = await all('BackendService/ListBackends', { read: LOCAL }, 'backends', SHOWN);
      set({ backends, more, error: null });
      set(await readDrains().then(drains => ({ drains, drainsError: null }), drainsError => ({ drainsError })));
      set(await answers(backends).then(live => ({ live, liveError: null }), liveError => ({ live: {}, liveError })));
    } catch (error) {
      set({ error });
    } finally {
      busy = false;
    }
  };
  load();
  const timer = setInterval(load, EVERY);
  return () => clearInterval(timer);
}

// One mark for each minute of the last hour. The node knows only what it has seen since its start.
function health({ changes = [] }) {
  const times = changes.map(change => ({ at: Date.parse(change.at), down: change.down }));
  const marks = Array.from({ length: MINUTES }, (_, i) => {
    const end = Date.now() - (MINUTES - 1 - i) * MINUTE;
    const earlier = times.filter(({ at }) => at <= end);
    return earlier.length === 0 ? 'unknown' : earlier.at(-1).down || earlier.some(({ at, down }) => down && at > end - MINUTE) ? 'down' : 'up';
  });
  const down = marks.filter(mark => mark === 'down').length;
  return span({ class: 'health', role: 'img', 'aria-label': `down in ${down} of the last ${MINUTES} minutes` },
    marks.map(mark => span({ class: mark })));
}

function next({ down, reportsToChange = 0 }) {
  const planners = reportsToChange === 1 ? '1 more planner reports' : `${reportsToChange} more planners report`;
  return `stays ${down ? 'out of' : 'in'} plans until ${planners} it ${down ? 'up' : 'down'}`;
}

const reports = ({ results = [] }) => results.map(result =>
  div({}, `${result.planner}: ${result.down ? result.problem || 'down' : 'up'} since `, when(result.since)));

// The address in a planner's check, `HTTP 192.0.2.1 port 80, www.example/`, written as in a record.
function address({ check }) {
  const [, found = ''] = check.match(/^[A-Z]+ (\S+) port /) || [];
  const url = `http://[${found}]`;
  return URL.canParse(url) ? new URL(url).hostname.slice(1, -1) : found;
}

// What the planner changes next by its default policy: it publishes the healthy addresses if they are at least half of the
// pool, and otherwise the whole pool. Addresses without a check stay. Planners do not report the weights in their files.
// Of a record set with variants, the first one that uses the pool is shown.
function nextChange(set, backends) {
  const pool = backends.map(address);
  const up = backends.filter(({ down }) => !down).map(address);
  const variant = [...set.variants || [], set].find(({ values }) => values.some(value => pool.includes(value)));
  if (!variant) {
    return 'The pool is not in use';
  }
  if (up.length === 0) {
    return 'The fallback pool, or the values of the record itself';
  }
  const live = { ...set, variants: null, values: variant.values };
  const unchecked = live.values.filter(value => !pool.includes(value));
  const chosen = 2 * up.length >= pool.length ? up : pool;
  return difference([{ ...live, weights: null }], [{ ...live, weights: null, values: [...unchecked, ...chosen] }]);
}

// Why the next change cannot be predicted from the health of the backends, if it cannot.
const unknown = (more, drains) => more && 'Unknown, because not all backends are shown'
  || drains && drains.entries.length > 0 && 'Unknown, because a drain is in force';

function answer(pool, backends, live, whyUnknown) {
  const [name, type] = recordOf(pool);
  const set = (live[name] || []).find(found => found.type === type);
  return set && grid(`Answer of ${pool}`, ['endpoint', 'live', 'next change'],
    [[endpointLink(name), records([set]), whyUnknown || nextChange(set, backends)]]);
}

// The pools in the order of their names, each with its backends.
function byPool(backends) {
  const pools = new Map();
  for (const backend of backends) {
    for (const pool of backend.pools || ['no pool']) {
      if (!pools.has(pool)) {
        pools.set(pool, []);
      }
      pools.get(pool).push(backend);
    }
  }
  return [...pools.keys()].sort().map(pool => [pool, pools.get(pool)]);
}

export const view = ({ backends, more, live = {}, error, liveError, drains, drainsError }) => div({},
  h1({}, 'Pools'),
  Boolean(drainsError || drains && drains.entries.length) && drained(drains, drainsError),
  loaded(backends, error, () => [
    problem(liveError),
    cut(more, `Only the first ${backends.length} backends are shown, so pools may be missing or incomplete. 'holdfast health' lists all.`),
    backends.length === 0 && grid('Pools', [], [], 'No planner reports backends'),
    byPool(backends).map(([pool, members]) => part(pool,
      answer(pool, members, live, unknown(more, drains)),
      grid(pool, ['check', 'state', 'last hour', 'weight', 'reports', 'next'], members.map(backend => [
        backend.check, backend.down ? badge('bad', 'down') : badge('good', 'up'), health(backend),
        backend.weight || '–', reports(backend), next(backend),
      ])))),
  ]));
