// The conditions of names, and the backends that planners check, by pool.
import { LOCAL, all } from './api.js';
import { poll } from './polling.js';
import { conditionList, readConditions } from './conditions.js';
import { drained, readDrains } from './drains.js';
import { badge, cut, grid, loaded, part, tags, when } from './parts.js';
const { div, h1, span } = tags;

const EVERY = 3000;
const MINUTE = 60 * 1000;
const MINUTES = 60;
const SHOWN = 10000;

export function start(_, set) {
  const polls = [
    poll(readConditions, (conditions, conditionsError) => set({ conditions, conditionsError }), EVERY),
    poll(readDrains, (drains, drainsError) => set({ drains, drainsError }), EVERY),
    poll(() => all('BackendService/ListBackends', { read: LOCAL }, 'backends', SHOWN),
      (found, error) => set({ backends: found?.entries, more: found?.more, error }), EVERY),
  ];
  return () => polls.forEach(one => one.stop());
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

function state({ down, old, unchecked }) {
  if (unchecked) {
    return badge('', 'unchecked');
  }
  const verdict = down ? 'down' : 'up';
  return old ? badge('', `${verdict}, old verdict`) : badge(down ? 'bad' : 'good', verdict);
}

function next({ down, old, unchecked, reportsToChange = 0 }) {
  if (old || unchecked) {
    return 'stays so until a planner with the role checks it';
  }
  const planners = reportsToChange === 1 ? '1 more planner reports' : `${reportsToChange} more planners report`;
  return `counts as ${down ? 'down' : 'up'} until ${planners} it ${down ? 'up' : 'down'}`;
}

const VOTES = { VOTE_STATE_SILENT: ' (silent)', VOTE_STATE_UNCONFIRMED: ' (not confirmed yet)' };

const reports = ({ results = [], notCounted = [] }) => [...results, ...notCounted].map(({ planner, down, problem, since, vote }) => div({},
  `${planner}: ${vote === 'VOTE_STATE_LOST' ? 'without a vote' : down ? problem || 'down' : 'up'}`, since && [' since ', when(since)], VOTES[vote]));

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

export const view = ({ backends, more, error, conditions, conditionsError, drains, drainsError }) => div({},
  h1({}, 'Pools'),
  conditionList(conditions, conditionsError),
  Boolean(drainsError || drains && drains.entries.length) && drained(drains, drainsError),
  loaded(backends, error, () => [
    cut(more, `Only the first ${backends.length} backends are shown, so pools may be missing or incomplete. 'holdfast health' lists all.`),
    backends.length === 0 && grid('Pools', [], [], 'No planner reports backends'),
    byPool(backends).map(([pool, members]) => part(pool,
      grid(pool, ['check', 'state', 'last hour', 'weight', 'reports', 'next'], members.map(backend => [
        backend.check, state(backend), health(backend),
        backend.weight || '–', reports(backend), next(backend),
      ])))),
  ]));
