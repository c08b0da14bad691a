// The forms that narrow what a page shows. The address holds their values, so that a link shows the same.
import { tags } from './parts.js';
import { aLabels } from './unicode.js';

const { button, form, input, label } = tags;

export const filters = () => Object.fromEntries(new URLSearchParams(location.hash.split('?')[1]));

// `changes` has the new values by name. An empty value removes its filter.
export function setFilters(changes, path = location.hash.split('?')[0]) {
  const query = new URLSearchParams(Object.entries({ ...filters(), ...changes }).filter(([, value]) => value)).toString();
  history.replaceState(null, '', path + (query && `?${query}`));
}

export const absolute = name => (name.endsWith('.') ? name : `${name}.`);

const DAY = 86400000;

// A time in UTC as pages and commands print it, so that it can be pasted. The date and the seconds are optional.
const TIME = String.raw`\s*(?:(\d{4}-\d\d-\d\d)[T ])?((?:[01]\d|2[0-3]):[0-5]\d)(:[0-5]\d)?(?:Z| UTC)?\s*`;

// As a timestamp of the API. A time without a date lies within the last 24 hours.
function timestamp(text) {
  const [, day, minute, second = ':00'] = text.match(TIME);
  const on = moment => `${day || new Date(moment).toISOString().slice(0, 10)}T${minute}${second}Z`;
  return Date.parse(on(Date.now())) > Date.now() ? on(Date.now() - DAY) : on(Date.now());
}

export const field = (text, name, more) => label({}, text, input({ name, autocomplete: 'off', defaultValue: filters()[name] || '', ...more }));

// A field for a DNS name, or a part of one, which may be typed in Unicode.
export const nameField = (text, name, more) => field(text, name, { 'data-name': '', ...more });

export const timeField = (text, name) =>
  field(`${text} (UTC)`, name, { pattern: TIME, placeholder: '[YYYY-MM-DD] HH:MM', title: 'HH:MM or HH:MM:SS, with an optional YYYY-MM-DD before it' });

// `apply` is called once the address has the values of the fields.
export const filterForm = (text, apply, ...fields) =>
  form(
    {
      class: 'filters',
      onSubmit: async event => {
        event.preventDefault();
        const inputs = [...event.target.querySelectorAll('input')];
        inputs.forEach(one => {
          one.value = one.pattern === TIME && one.value ? timestamp(one.value) : one.value.trim();
        });
        // If the conversion fails, the read of the page reports the name or the node.
        const written = ({ value, dataset }) => ('name' in dataset ? aLabels(value).catch(() => value) : value);
        setFilters(Object.fromEntries(await Promise.all(inputs.map(async one => [one.name, await written(one)]))));
        apply();
      },
    },
    ...fields,
    button({}, text),
  );

export const spanFields = () => [timeField('From', 'since'), timeField('Until', 'until')];

// The span of time in those fields, for a request.
export const chosenSpan = () => ({ since: filters().since, until: filters().until });
