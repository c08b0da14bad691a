// The inputs of forms. Each keeps its text in a draft that outlives the drawing of the page, and shows its problem below itself.
import { tags } from './parts.js';

const { div, input, label, p, textarea } = tags;

export const capitalized = text => text[0].toUpperCase() + text.slice(1);

// The node's problems are parts of sentences.
const sentence = text => capitalized(text) + (/[.?]$/.test(text) ? '' : '.');

// A text area that grows with a long value, but otherwise behaves as an input: it has no line breaks, and Enter submits its form.
const growing = ({ onInput, ...attributes }) =>
  textarea({
    ...attributes,
    rows: 1,
    class: 'growing',
    onInput: event => {
      if (event.target.value.includes('\n')) {
        event.target.value = event.target.value.replaceAll('\n', '');
      }
      onInput(event);
    },
    onKeyDown: event => {
      if (event.key === 'Enter' && !event.isComposing) {
        event.preventDefault();
        event.target.form.requestSubmit();
      }
    },
  });

const CONTROLS = { line: input, growing, lines: textarea };

// An input for `draft[key]`. `name` identifies it within the page, and `width` is `narrow`, `medium` or absent. `typed` is called
// after each keystroke. All other options become attributes.
export function textField(text, draft, key, { name = key, problem, hint, width = '', control = 'line', first, typed, ...attributes } = {}) {
  const id = `field-${name}`;
  return div(
    { class: `field ${width}` },
    label({ for: id }, text),
    CONTROLS[control]({
      id,
      value: draft[key] ?? '',
      autocomplete: 'off',
      autocapitalize: 'off',
      spellcheck: false,
      'data-first': first ? '' : undefined,
      'aria-invalid': problem ? 'true' : undefined,
      'aria-describedby': problem || hint ? `${id}-note` : undefined,
      onInput: event => {
        draft[key] = event.target.value;
        typed?.();
      },
      ...attributes,
    }),
    (problem || hint) && p({ id: `${id}-note`, class: problem ? 'wrong' : 'quiet' }, problem ? sentence(problem) : hint),
  );
}

export const checkbox = (text, draft, key, changed) =>
  label(
    { class: 'check' },
    input({
      type: 'checkbox',
      checked: Boolean(draft[key]),
      onChange: event => {
        draft[key] = event.target.checked;
        changed();
      },
    }),
    ' ',
    text,
  );
