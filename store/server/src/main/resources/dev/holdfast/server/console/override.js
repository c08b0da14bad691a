// The dialog that grants an override for one name.
import { change } from './api.js';
import { tags } from './parts.js';
const { div, input, label, li, option, p, select, ul } = tags;

const OVERRIDABLE = ['never-empty', 'min-addresses', 'max-removal', 'velocity', 'ttl-range', 'families', 'allowed-networks'];
const HOUR = 3600;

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
