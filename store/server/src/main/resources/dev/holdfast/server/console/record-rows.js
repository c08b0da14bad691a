// The table of record sets, with one row for each: its values, its owner, its health, and the buttons that change it.
import { actionButton } from './actions.js';
import { bulkEditStep } from './bulk-edit.js';
import { conditionBadge, healthBadge } from './conditions.js';
import { deleteStep } from './deletion.js';
import { offer } from './dialog.js';
import { policyOf } from './live-name.js';
import { allValues, badge, counted, grid, keyed, tags } from './parts.js';
import { editStep, removeStep } from './record-changes.js';
import { readable, unicodeForms } from './unicode.js';

const { a, button, details: disclosure, div, input, p, span, strong, summary } = tags;

const VALUES_SHOWN = 6;

// The dialog reads each selected name by itself, and draws a form for each record set.
const MAX_SELECTED = 200;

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
  return a({ href: `#/endpoint/${encodeURIComponent(target)}`, class: 'owner' }, own, span({ class: 'quiet' }, name.slice(own.length)), unicodeForms(name));
}

// `remover` returns the button that removes one value, and is absent for a reader.
function valueCell(set, policy, { condition: { values: states = [] } = {}, matches = [] }, remover) {
  const isPlain = !policy && !set.variants && set.values?.length > 1;
  const texts = allValues(set).map((text, i) => div({ key: text }, readable(text), isPlain && remover?.(set.values[i])));
  const own = states.filter(({ type }) => type === set.type);
  const leftOut = own.filter(({ answered, health, drained }) => !answered && (drained || health === 'VALUE_HEALTH_DOWN'));
  const found = matches.filter(({ type, kind }) => type === set.type && PLACES[kind]);
  return [
    policy?.target && div({ class: 'quiet' }, readable(`ALIAS of ${policy.target}`)),
    div(
      { class: 'records' },
      texts.length === 0 && span({ class: 'quiet' }, 'no answer'),
      texts.slice(0, VALUES_SHOWN),
      texts.length > VALUES_SHOWN && disclosure({}, summary({}, `and ${texts.length - VALUES_SHOWN} more`), texts.slice(VALUES_SHOWN)),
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
    offer('Delete', () => deleteStep([{ name, type }]), set, { 'aria-label': `Delete ${name} ${type}` }),
    manualTypes.includes(type) && actionButton({ giveBack: { names: [name] } }, set),
  );

const remover = (name, type, set) => value =>
  offer('×', () => removeStep(name, type, value), set, { class: 'remove', title: 'Remove this value', 'aria-label': `Remove ${value} from ${name} ${type}` });

const idOf = ({ name, type }) => `${name} ${type}`;

function select(selected, keys, isSelected, set) {
  for (const key of keys) {
    if (isSelected) {
      selected.set(idOf(key), key);
    } else {
      selected.delete(idOf(key));
    }
  }
  set({});
}

const selectBox = (selected, key, set) =>
  input({
    type: 'checkbox',
    'aria-label': `Select ${idOf(key)}`,
    checked: selected.has(idOf(key)),
    onChange: ({ target }) => select(selected, [key], target.checked, set),
  });

// `onPage` are the keys of the rows that can be selected.
function selectionBar(selected, onPage, set) {
  const keys = [...selected.values()];
  const elsewhere = keys.filter(key => !onPage.some(one => idOf(one) === idOf(key))).length;
  const disabled = keys.length > MAX_SELECTED;
  return (
    (onPage.length > 1 || keys.length > 0) &&
    div(
      { class: `selection actions${keys.length > 0 ? ' active' : ''}` },
      keys.length === 0
        ? span({ class: 'quiet' }, 'Tick rows to change them together.')
        : strong(
            {},
            `${counted(keys.length, 'record set')} selected`,
            elsewhere > 0 && `, ${elsewhere} of them not on this page`,
            disabled && `. One change can have ${MAX_SELECTED}.`,
          ),
      keys.length > 0 && [
        offer('Edit selected …', () => bulkEditStep(keys), set, { class: 'go', disabled }),
        offer('Delete selected …', () => deleteStep(keys), set, { disabled }),
      ],
      button({ key: 'all', class: 'plain', onClick: () => select(selected, onPage, true, set) }, 'Select all on this page'),
      keys.length > 0 && button({ class: 'plain', onClick: () => select(selected, keys, false, set) }, 'Select none'),
    )
  );
}

// `entries` have an `endpoint` and its `details`. `changeable` are the names at which the user is a writer. With the Map `selected`,
// rows can be selected, and stay so while the page and its filters change.
export function recordTable({ entries, changeable }, { wantedType, empty, selected }, set) {
  const columns = ['name', 'type', 'TTL', 'value', 'owner', 'health', ...(changeable.length > 0 ? ['change'] : [])];
  const all = entries.flatMap(entry => recordSets(entry, wantedType).map(one => ({ ...entry, one, key: { name: entry.details.name, type: one.type } })));
  const mayChange = ({ name }) => changeable.includes(name);
  const rows = all.map(({ endpoint, details, one, key }) => {
    const policy = policyOf(endpoint, one.type);
    return keyed(
      idOf(key),
      [
        div({ class: 'pick' }, selected && mayChange(key) && selectBox(selected, key, set), nameLink(endpoint, key.name)),
        one.type,
        String(one.ttlSeconds || 0),
        valueCell(one, policy, details, mayChange(key) ? remover(key.name, key.type, set) : undefined),
        ownerCell(details, one.type),
        healthCell(details, one.type, policy),
        mayChange(key) && buttons(details, one.type, set),
      ].slice(0, columns.length),
    );
  });
  const denied = entries.filter(({ details }) => !mayChange(details)).length;
  return div(
    { class: 'record-table' },
    selected && selectionBar(selected, all.map(({ key }) => key).filter(mayChange), set),
    grid('Record sets', columns, rows, empty),
    denied > 0 &&
      p(
        { class: 'quiet' },
        `You cannot edit or delete ${denied === entries.length ? 'these records' : 'the records without buttons'} here, because that needs the role writer.`,
      ),
  );
}
