// The table of record sets, with one row for each: its values, its owner, its health, and the buttons that change it.
import { actionButton } from './actions.js';
import { conditionBadge, healthBadge } from './conditions.js';
import { offer } from './dialog.js';
import { allValues, badge, grid, keyed, tags } from './parts.js';
import { deleteStep, editStep } from './record-changes.js';
import { policyOf } from './record-editor.js';

const { a, details: disclosure, div, span, summary } = tags;

const VALUES_SHOWN = 6;

// The places of a match that the live records do not show.
const PLACES = { KIND_POOL: 'in pool', KIND_DEFAULT_ANSWER: 'in the default answer' };

// A routing policy has a row even while it gives no answer.
function recordSets({ endpoint: { recordSets: live = [], definition: { pooled = [], aliases = [] } = {} }, details: { matches } }, wantedType) {
  const unanswered = [...pooled, ...aliases].filter(
    ({ type }) => !live.some(set => set.type === type) && (!wantedType || type === wantedType) && (!matches || matches.some(one => one.type === type)),
  );
  return [...live, ...unanswered.map(({ type, ttlSeconds }) => ({ type, ttlSeconds }))];
}

// The zone's part of a name is dimmed, so that the eye finds the part that differs.
function nameLink({ name, zone }, target) {
  const own = name.endsWith(`.${zone}`) ? name.slice(0, -zone.length - 1) : name;
  return a({ href: `#/endpoint/${encodeURIComponent(target)}`, class: 'owner' }, own, span({ class: 'quiet' }, name.slice(own.length)));
}

function valueCell(set, policy, { condition: { values: states = [] } = {}, matches = [] }) {
  const texts = allValues(set);
  const own = states.filter(({ type }) => type === set.type);
  const leftOut = own.filter(({ answered, health, drained }) => !answered && (drained || health === 'VALUE_HEALTH_DOWN'));
  const found = matches.filter(({ type, kind }) => type === set.type && PLACES[kind]);
  return [
    policy?.target && div({ class: 'quiet' }, `ALIAS of ${policy.target}`),
    div(
      { class: 'records' },
      texts.length === 0 && span({ class: 'quiet' }, 'no answer'),
      texts.slice(0, VALUES_SHOWN).map(text => div({}, text)),
      texts.length > VALUES_SHOWN &&
        disclosure(
          {},
          summary({}, `and ${texts.length - VALUES_SHOWN} more`),
          texts.slice(VALUES_SHOWN).map(text => div({}, text)),
        ),
      leftOut
        .slice(0, VALUES_SHOWN)
        .map(({ value, health, old, drained }) =>
          div({ class: 'quiet' }, span({ class: 'left-out' }, value), ' ', drained ? badge('', 'drained') : healthBadge(health, old)),
        ),
    ),
    found.slice(0, VALUES_SHOWN).map(({ value, kind, pool = '' }) => div({ class: 'quiet' }, `${value} is ${PLACES[kind]} ${pool}`)),
  ];
}

function ownerCell({ owner, source, manualTypes = [] }, type) {
  switch (owner) {
    case 'NAME_OWNER_PLAN_FILES':
      return [
        span({ class: 'word', title: source && `source ${source}` }, 'plan files'),
        manualTypes.includes(type) && div({}, badge('warn', 'manual change')),
      ];
    case 'NAME_OWNER_LEFT_FILES':
      return badge('warn', 'left its plan files');
    default:
      return span({ class: 'word' }, owner === 'NAME_OWNER_DIRECT' ? 'direct writes' : 'unknown');
  }
}

// The condition is that of the whole name, so it stands only at the record sets that it is about.
function healthCell({ condition, manualTypes = [] }, type, policy) {
  const isConcerned =
    policy || condition?.values?.some(one => one.type === type) || (condition?.kind === 'CONDITION_KIND_STATIC' && manualTypes.includes(type));
  if (!condition || !isConcerned) {
    return span({ class: 'quiet word' }, 'no check');
  }
  return span({ title: condition.nextStep }, condition.kind === 'CONDITION_KIND_NORMAL' ? badge('good', 'healthy') : conditionBadge(condition.kind));
}

const buttons = ({ name, manualTypes = [] }, type, set) =>
  div(
    { class: 'actions' },
    offer('Edit', () => editStep(name, type), set, { 'aria-label': `Edit ${name} ${type}` }),
    offer('Delete', () => deleteStep(name, type), set, { 'aria-label': `Delete ${name} ${type}` }),
    manualTypes.includes(type) && actionButton({ giveBack: { names: [name] } }, set),
  );

// `entries` have an `endpoint` and its `details`. `changeable` are the names at which the user is an operator.
export function recordTable({ entries, changeable }, wantedType, empty, set) {
  const columns = ['name', 'type', 'TTL', 'value', 'owner', 'health', ...(changeable.length > 0 ? ['change'] : [])];
  const rows = entries.flatMap(entry =>
    recordSets(entry, wantedType).map(one => {
      const { endpoint, details } = entry;
      const policy = policyOf(endpoint, one.type);
      return keyed(
        `${details.name} ${one.type}`,
        [
          nameLink(endpoint, details.name),
          one.type,
          String(one.ttlSeconds || 0),
          valueCell(one, policy, details),
          ownerCell(details, one.type),
          healthCell(details, one.type, policy),
          changeable.includes(details.name) && buttons(details, one.type, set),
        ].slice(0, columns.length),
      );
    }),
  );
  return div({ class: 'record-table' }, grid('Record sets', columns, rows, empty));
}
