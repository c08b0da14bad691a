// Grants overrides: in advance for one name, or for the change that a guard has just refused.
import { change, readForm } from './api.js';
import { problem, tags } from './parts.js';
const { div, input, label, li, option, p, select, ul } = tags;

const OVERRIDABLE = ['never-empty', 'min-addresses', 'max-removal', 'velocity', 'ttl-range', 'families', 'allowed-networks'];
const HOUR = 3600;
const MINUTES_FOR_ONE_CHANGE = 10;

export const override = (name, guards) => {
  const rules = guards.filter(guard => OVERRIDABLE.includes(guard.rule));
  return {
    title: 'Grant an override',
    preview: div({},
      p({}, `Changes of ${name} that name the override may break the chosen rule:`),
      ul({}, rules.map(({ rule, limit }) => li({}, `${rule}: ${limit}`)))),
    fields: div({},
      label({}, 'Rule ', select({ name: 'rule' }, rules.map(({ rule }) => option({}, rule)))),
      label({}, 'Hours ', input({ name: 'hours', type: 'number', min: 1, max: 168, defaultValue: 1, required: true })),
      label({}, 'Changes ', input({ name: 'uses', type: 'number', min: 1, max: 1000000, defaultValue: 1, required: true }))),
    run: (reason, { rule, hours, uses }) => change('OverrideService/GrantOverride',
      { rules: [rule.value], endpoints: [name], expiresIn: `${hours.value * HOUR}s`, uses: Number(uses.value) }, reason),
    result: response => `Override ${response.override.id} is granted. Give its id with the change: here in a rollback, or with holdfast plan enact GEN ${name} --override ${response.override.id}`,
  };
};

// The `preview` of a refused action, and its `grant` if an override lifts all refusals and the user may grant it. `retry(id)`
// prepares the action again with that override.
export async function refusedStep(refusals, retry) {
  const error = { message: refusals[0].message, refusals };
  if (!retry || !refusals.every(({ neededOverride }) => neededOverride)) {
    return { preview: problem(error) };
  }
  const needed = field => [...new Set(refusals.flatMap(({ neededOverride }) => neededOverride[field]))];
  const [rules, endpoints] = [needed('rules'), needed('endpoints')];
  const { changeable } = await readForm('controls', { names: endpoints });
  const others = endpoints.filter(name => !changeable.includes(name));
  if (others.length > 0) {
    return { preview: [problem(error), p({}, `Only an operator of ${others.join(', ')} may grant this override.`)] };
  }
  // If the new preview fails, a second attempt must not grant a second override.
  let granted;
  return {
    preview: [
      problem(error, { offersOverride: true }),
      p({}, `You may override ${rules.join(', ')} at ${endpoints.join(', ')} for one change within ${MINUTES_FOR_ONE_CHANGE} minutes. `,
        'The audit log records the override with your reason. You see the preview before anything changes.'),
    ],
    grant: async reason => {
      granted ||= await change('OverrideService/GrantOverride', { rules, endpoints, expiresIn: `${MINUTES_FOR_ONE_CHANGE * 60}s`, uses: 1 }, reason);
      return retry(granted.override.id);
    },
  };
}
