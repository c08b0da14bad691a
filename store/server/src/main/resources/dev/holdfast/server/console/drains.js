// The drains that are in force.
import { all, LOCAL } from './api.js';
import { cut, grid, loaded, part, tags, when } from './parts.js';

const { div } = tags;

const SHOWN = 100;

export const readDrains = () => all('DrainService/ListDrains', { read: LOCAL }, 'drains', SHOWN);

const scope = ({ zone, suffix }) => (zone ? `zone ${zone}` : suffix ? `suffix ${suffix}` : 'the whole store');

const lines = texts =>
  div(
    {},
    texts.map(text => div({}, text)),
  );

const row = ({ id, networks, scopes, hiddenScopeCount, drainedBy, reason, drainedAt, until, forced }) => [
  forced ? `${id} (forced)` : id,
  lines(networks),
  lines([...scopes.map(scope), ...(hiddenScopeCount ? [`and ${hiddenScopeCount} more`] : [])]),
  drainedBy,
  reason,
  when(drainedAt),
  when(until) || 'at undrain',
];

export const drained = (drains, error) =>
  part(
    'Drained',
    loaded(drains, error, ({ entries, more }) => [
      grid('Drained', ['drain', 'networks', 'in', 'by', 'reason', 'when', 'ends'], entries.map(row), 'Nothing'),
      cut(more, `The first ${entries.length} drains are shown. 'holdfast drains' lists all.`),
    ]),
  );
