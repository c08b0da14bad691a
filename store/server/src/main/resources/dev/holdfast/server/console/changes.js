// The changes that the page of an endpoint offers, each with a preview.
import { call, change } from './api.js';
import { warnings } from './dialog.js';
import { difference, records, tags, verdict } from './parts.js';
const { div, input, label, li, option, p, select, ul } = tags;

const OVERRIDABLE = ['never-empty', 'min-addresses', 'max-removal', 'velocity', 'ttl-range', 'families', 'allowed-networks'];
const HOUR = 3600;

export async function rollBack(name, live, earlier) {
  const restored = { endpoints: [name], toGeneration: earlier.generation };
  const overrides = fields => (fields.overrides ? fields.overrides.value.match(/\d+/g) || [] : []);
  const { header, refusals = [] } = await call('PlanService/PreviewRollBack', restored);
  return {
    title: 'Roll back',
    preview: div({},
      p({}, `${name} gets back the records of generation ${earlier.generation}, under a new generation:`),
      difference(live, earlier),
      warnings(header),
      verdict({ outcome: refusals.length > 0 ? 'OUTCOME_REFUSED' : 'OUTCOME_ENACTED', refusals })),
    fields: div({},
      refusals.length > 0 && label({}, 'Numbers of overrides ', input({ name: 'overrides', inputmode: 'numeric', autocomplete: 'off' })),
      label({}, input({ name: 'freeze', type: 'checkbox', defaultChecked: true }),
        ' Freeze the endpoint, so that the next plan does not undo this')),
    run: (reason, fields) => change('PlanService/RollBack',
      { ...restored, leaveUnfrozen: !fields.freeze.checked, overrideIds: overrides(fields) }, reason),
  };
}

export const freeze = (name, live) => ({
  title: 'Freeze',
  preview: div({},
    p({}, `Every change of ${name} is refused until someone unfreezes it. It keeps answering:`),
    records((live || {}).recordSets)),
  run: reason => change('FreezeService/Freeze', { endpoints: [name] }, reason),
});

export const unfreeze = (name, held) => ({
  title: 'Unfreeze',
  preview: p({}, `Plans and people can change ${name} again. ${held.frozenBy} froze it: ${held.reason}`),
  run: reason => change('FreezeService/Unfreeze', { endpoints: [name] }, reason),
});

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
    result: response => `Override ${response.override.id} is granted. Give its number with the change: here in a roll-back, or holdfast plan enact GEN ${name} --override ${response.override.id}`,
  };
};
