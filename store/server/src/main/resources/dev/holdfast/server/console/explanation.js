// Why a name answers as it does. The sentences come from the node, and are those of 'holdfast explain'.
import { call, LOCAL } from './api.js';
import { conditionBadge, healthBadge } from './conditions.js';
import { field, filterForm, filters, timeField } from './filters.js';
import { badge, endpointLink, generationLink, grid, loaded, part, tags } from './parts.js';

const { dd, div, dl, dt, h3, p, strong } = tags;

export function readExplanation(name) {
  const { type, client, at } = filters();
  return call('ExplainService/Explain', { name, type, client, at, read: LOCAL });
}

// Whether the store keeps a record set of this very name against its plans.
export const isHeldAgainstPlans = ({ names: [first] = [] } = {}) =>
  first?.owner === first?.name && (first?.facts || []).some(({ kind }) => kind === 'rejected' || kind === 'by-hand');

const backend = ({ state: { value, health, old, drained, answered }, pool, cause }) => [
  value,
  pool,
  [healthBadge(health, old) || 'no check', cause && `: ${cause}`],
  drained ? 'drained' : 'none',
  answered ? strong({}, 'answered') : 'left out',
];

const hasTrouble = ({ facts = [] }) => facts.some(({ trouble }) => trouble);

// `targets` are the names to which this one leads. The table of an ALIAS is left out if its target follows with the real checks.
const step = ({ name, owner, facts = [], condition, values = [], lastEdit }, targets) =>
  div(
    { class: 'step' },
    h3(
      {},
      endpointLink(name),
      owner && owner !== name && [' from ', endpointLink(owner)],
      ' ',
      targets.some(hasTrouble) ? badge('bad', 'trouble at its target') : conditionBadge(condition),
    ),
    facts.length > 0 &&
      dl(
        {},
        facts.map(({ kind, text, trouble }) =>
          div({ class: trouble && 'trouble' }, dt({}, kind), dd({}, text, kind === 'last-edit' && lastEdit?.plan && [' ', generationLink(lastEdit.plan, '')])),
        ),
      ),
    values.some(({ pool }) => pool || targets.length === 0) &&
      grid(`Backends of ${name}`, ['backend', 'pool', 'health', 'drain', 'result'], values.map(backend)),
  );

// `explain` reads the explanation again, for the values of the form.
export const explanation = (explained, error, explain) =>
  part(
    'Why this answer',
    filterForm('Explain', explain, field('Type', 'type', { size: 6 }), field('Address or subnet of a client', 'client'), timeField('At', 'at')),
    loaded(explained, error, ({ summary, warnings = [], names = [], nextSteps = [], otherTypes }) => [
      p({}, strong({}, summary)),
      warnings.map(text => p({ class: 'problem' }, text)),
      names.map((one, i) => step(one, names.slice(i + 1))),
      nextSteps.map(text => p({}, strong({}, 'Next step: '), text)),
      otherTypes && p({ class: 'quiet' }, `Other types: ${otherTypes.join(', ')}. Enter one above to explain it.`),
    ]),
  );
