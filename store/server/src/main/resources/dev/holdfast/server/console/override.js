// Grants overrides: in advance for one name, or together with a change that guards refuse.
import { command } from './advice.js';
import { change, readForm } from './api.js';
import { counted, problem, tags } from './parts.js';

const { div, input, label, li, option, p, select, ul } = tags;

const OVERRIDABLE = ['never-empty', 'min-addresses', 'max-removal', 'velocity', 'ttl-range', 'families', 'allowed-networks'];
const HOUR = 3600;
const REFUSALS_SHOWN = 20;
const NAMES_SHOWN = 10;

// The limit of the API for one override.
const MAX_NAMES = 1000;

// The change follows its override at once. If the page is closed between the two, nothing else ends the override.
const VALIDITY_FOR_ONE_CHANGE = '30s';

export const override = (name, guards) => {
  const rules = guards.filter(guard => OVERRIDABLE.includes(guard.rule));
  return {
    title: 'Grant an override',
    preview: div(
      {},
      p({}, `Changes of ${name} that name the override may break the chosen rule:`),
      ul(
        {},
        rules.map(({ rule, limit }) => li({}, `${rule}: ${limit}`)),
      ),
    ),
    fields: div(
      {},
      label(
        {},
        'Rule ',
        select(
          { name: 'rule' },
          rules.map(({ rule }) => option({}, rule)),
        ),
      ),
      label({}, 'Hours ', input({ name: 'hours', type: 'number', min: 1, max: 168, defaultValue: 1, required: true })),
      label({}, 'Changes ', input({ name: 'uses', type: 'number', min: 1, max: 1000000, defaultValue: 1, required: true })),
    ),
    run: (reason, { rule, hours, uses }) =>
      change(
        'OverrideService/GrantOverride',
        { rules: [rule.value], endpoints: [name], expiresIn: `${hours.value * HOUR}s`, uses: Number(uses.value) },
        reason,
      ),
    result: response =>
      `Override ${response.override.id} is granted. Give its id with the change: in its dialog under "Override ids", or with ` +
      command`holdfast plan enact GEN ${name} --override ${response.override.id}`,
  };
};

const neededBy = refusals =>
  Object.fromEntries(['rules', 'endpoints'].map(field => [field, [...new Set(refusals.flatMap(({ neededOverride }) => neededOverride[field]))]]));

const sizeOf = ({ rules, endpoints }) => rules.length + endpoints.length;

const refusalsOf = (refusals, options) => problem({ message: refusals[0].message, refusals: refusals.slice(0, REFUSALS_SHOWN) }, options);

// These guards are always on, and only ask whether a removal is meant. The dialog asks that in its own words, and does not speak of an override.
const isImplied = ({ rule }) => rule === 'never-empty' || rule === 'zone-not-empty';

// The refusals of the guards that somebody has set, and of other rules.
export const explicit = (refusals = []) => refusals.filter(refusal => !isImplied(refusal));

const LOST = { address: 'address', 'name-server': 'name server', answer: 'answer', dname: 'DNAME' };

const loss = ({ cause, fields = {}, message }) =>
  cause === 'runs-out'
    ? `${fields.name} would have no ${LOST[fields.thing]} left.`
    : cause === 'hidden'
      ? `A new delegation or DNAME at ${fields.by} would hide ${fields.name}`
      : message;

// What `never-empty` has found, apart from the evident fact that the `deleted` names no longer answer.
function losses(lifted, deleted, { header: { recordWarnings = [] } = {} }) {
  const isKnown = ({ name, thing } = {}) => ['address', 'answer'].includes(thing) && (deleted.includes(name) || recordWarnings.some(one => one.name === name));
  const texts = [...new Set(lifted.filter(({ rule, fields }) => rule === 'never-empty' && !isKnown(fields)).map(loss))];
  return texts.length > NAMES_SHOWN ? [...texts.slice(0, NAMES_SHOWN), `The same goes for ${counted(texts.length - NAMES_SHOWN, 'more name')}.`] : texts;
}

const withoutRole = (refusals, names) =>
  explicit(refusals).length > 0
    ? [refusalsOf(explicit(refusals)), p({}, `Only an operator of ${names.join(', ')} may grant this override.`)]
    : problem({
        message: `You cannot make this change, because it takes the answer from ${names.join(', ')} and you lack the role operator there. Ask an operator of those names.`,
      });

// Previews a change, if necessary with the override that it needs. The node only assumes that override, so nothing is granted yet.
// `tryWith(assumedOverride)` returns a preview, which has `refusals` if the change is refused. `deleted` are the names whose records the
// person has asked to delete. The result has:
//   tried     the last preview
//   notice    what stands above it: the refusals, and the override that lifts them
//   overrides true if the change needs the override of an explicit guard
//   warnings  what the change takes away although `never-empty` protects it
//   send(reason, sendWith)  makes the change by `sendWith(overrideIds)`, unless it is refused
export async function previewPastGuards(tryWith, { mayOverride = true, deleted = [] } = {}) {
  let lifted = [];
  let tried = await tryWith(undefined);
  // One refusal can hide others, so the override grows until the change passes.
  while (tried.refusals) {
    const all = [...lifted, ...tried.refusals];
    if (!mayOverride || !tried.refusals.every(({ neededOverride }) => neededOverride) || sizeOf(neededBy(all)) === sizeOf(neededBy(lifted))) {
      return { tried, notice: refusalsOf(explicit(tried.refusals).length > 0 ? explicit(tried.refusals) : tried.refusals) };
    }
    const { endpoints } = neededBy(tried.refusals);
    const { overridable } = await readForm('controls', { names: endpoints });
    const others = endpoints.filter(name => !overridable.includes(name));
    if (others.length > 0) {
      return { tried, notice: withoutRole(all, others) };
    }
    if (neededBy(all).endpoints.length > MAX_NAMES) {
      const message = `Guards protect more than ${MAX_NAMES} names from this change, such as ${endpoints[0]} Change or delete those names first, in smaller parts.`;
      return { tried, notice: problem({ message }) };
    }
    lifted = all;
    tried = await tryWith(neededBy(lifted));
  }
  if (lifted.length === 0) {
    return { tried, warnings: [], send: (_, sendWith) => sendWith([]) };
  }
  const { rules, endpoints } = neededBy(explicit(lifted));
  return {
    tried,
    notice: rules.length > 0 && [
      refusalsOf(explicit(lifted), { offersOverride: true }),
      p(
        {},
        `You may override ${rules.join(', ')} at ${endpoints.length > NAMES_SHOWN ? counted(endpoints.length, 'name') : endpoints.join(', ')} `,
        'for the following change. The audit log records the override with your reason.',
      ),
    ],
    overrides: rules.length > 0,
    warnings: losses(lifted, deleted, tried),
    send: senderWith(neededBy(lifted), tryWith),
  };
}

// Returns the function that grants the override and makes the change. It leaves no override that another change could use.
function senderWith(needed, tryWith) {
  // The override of an attempt whose outcome is unknown. Only the same request again finds out that outcome.
  let uncertain;
  return async (reason, sendWith) => {
    if (uncertain) {
      try {
        return await sendWith([uncertain]);
      } catch (error) {
        if (error.refusals.length === 0) {
          throw error;
        }
        uncertain = undefined;
      }
    }
    // A change that no guard refuses any more would not use up its override.
    if (!(await tryWith(undefined)).refusals) {
      return sendWith([]);
    }
    const {
      override: { id },
    } = await change('OverrideService/GrantOverride', { ...needed, expiresIn: VALIDITY_FOR_ONE_CHANGE, uses: 1 }, reason);
    try {
      return await sendWith([id]);
    } catch (error) {
      uncertain = error.mayBeMade ? id : undefined;
      await change('OverrideService/RevokeOverride', { id }, 'its change has failed').catch(() => {
        error.message += ` Override ${id} could not be revoked, and expires within ${VALIDITY_FOR_ONE_CHANGE}.`;
      });
      throw error;
    }
  };
}
