// The names whose backends are down, drained or unchecked, as the store sees them.
import { all, LOCAL } from './api.js';
import { badge, cut, endpointLink, grid, loaded, part, problem, tags } from './parts.js';

const { a, div } = tags;

const SHOWN = 50;

const KINDS = {
  CONDITION_KIND_NORMAL: 'normal',
  CONDITION_KIND_DEGRADED: 'degraded',
  CONDITION_KIND_ON_FALLBACK: 'on fallback',
  CONDITION_KIND_STATIC: 'static',
  CONDITION_KIND_UNCHECKED: 'unchecked',
  CONDITION_KIND_ANSWERS_DRAINED: 'answers with drained backends',
  CONDITION_KIND_ANSWERS_DEAD: 'answers with dead backends',
  CONDITION_KIND_WITHDRAWN: 'withdrawn',
};

const OBSTACLES = {
  CONDITION_OBSTACLE_REFRESH_DUE: 'about to change',
  CONDITION_OBSTACLE_FROZEN: 'frozen',
  CONDITION_OBSTACLE_GUARD: 'guard',
  CONDITION_OBSTACLE_POLICY: 'too few are healthy',
  CONDITION_OBSTACLE_LAST_VALUE: 'no healthy replacement',
  CONDITION_OBSTACLE_NO_DEFINITION: 'pools of release 0.2.0',
};

const HEALTH = {
  VALUE_HEALTH_UNCHECKED: ['', 'unchecked'],
  VALUE_HEALTH_UP: ['good', 'up'],
  VALUE_HEALTH_DOWN: ['bad', 'down'],
};

export const readConditions = () => all('ConditionService/ListConditions', { read: LOCAL }, 'names', SHOWN);

// A stale health state gets no colour, because nobody knows whether it still holds.
export const healthBadge = (health, old) => HEALTH[health] && (old ? badge('', `${HEALTH[health][1]}, stale`) : badge(...HEALTH[health]));

export const conditionBadge = kind => KINDS[kind] && badge(kind === 'CONDITION_KIND_NORMAL' ? 'good' : 'bad', KINDS[kind]);

const clients = ({ type, variant }) => (variant ? `${type} rule ${variant}` : type);

const states = values =>
  div(
    {},
    values.map(({ value, health, old, drained }) => div({}, value, ' ', healthBadge(health, old), ' ', drained && badge('', 'drained'))),
  );

const row = ({ name, kind, obstacle, rule = '', values = [], choices = [] }) => [
  endpointLink(name),
  KINDS[kind],
  div(
    {},
    choices.map(choice => div({ title: choice.explanation }, choices.length > 1 && `${clients(choice)}: `, choice.step)),
  ),
  `${OBSTACLES[obstacle] || '–'} ${rule}`,
  states(values.filter(({ answered }) => answered)),
  states(values.filter(({ answered }) => !answered)),
];

export const conditionList = (conditions, error) =>
  part(
    'Conditions',
    loaded(conditions, error, ({ entries, more }) => [
      grid('Conditions', ['name', 'condition', 'step', 'obstacle', 'answered', 'not answered'], entries.map(row), 'All names are normal'),
      cut(more, `The worst ${entries.length} names are shown. 'holdfast conditions --limit N' lists more.`),
    ]),
  );

// The counts in a summary of drift, unless all names are normal.
export const conditionCounts = ({ conditions = [], conditionsOutdated }) =>
  (conditions.length > 0 || conditionsOutdated) &&
  part(
    'Conditions',
    conditionsOutdated && problem({ message: 'The node has not computed the newest conditions.' }),
    grid(
      'Names by condition',
      ['condition', 'names'],
      conditions.map(({ kind, count, needsAttention }) => [a({ href: '#/pools' }, KINDS[kind]), badge(needsAttention ? 'bad' : '', count)]),
      'Unknown',
    ),
  );
