// Asks for the reason of a change, after showing what would change.
import { problem, tags } from './parts.js';
const { button, dialog, div, form, h2, input, label, p } = tags;

// A button that opens the dialog for the action that `prepare` returns. `set` changes the data of the view.
export const offer = (text, prepare, set) => button({
  type: 'button',
  key: text,
  onClick: async () => {
    try {
      set({ action: await prepare(), notice: null });
    } catch (error) {
      set({ action: { title: 'There is no preview', preview: problem(error) } });
    }
  },
}, text);

// The warnings in the header of a preview.
export const warnings = header => (header?.warnings || []).map(text => p({ class: 'problem' }, text));

// What the last change has done.
export const outcome = ({ notice }) => notice && p({ class: 'notice', role: 'status' }, notice);

// `action` has a title, a preview and optional fields. `run(reason, fields)` makes the change, and the optional `result(response)`
// is its outcome. An action that needs input before its preview has `next(fields)` instead, which returns the next action. One
// with neither is refused. `done` is called after the change.
export function confirmation({ action, actionError, busy }, set, done = () => {}) {
  if (!action) {
    return null;
  }
  // A dialog that closes itself gives the focus back to its button.
  const close = event => event.target.closest('dialog').close();
  const submit = async event => {
    event.preventDefault();
    const fields = event.target.elements;
    set({ busy: true, actionError: null });
    try {
      if (action.next) {
        set({ action: await action.next(fields), busy: false });
        document.querySelector('dialog [name=reason]').focus();
        return;
      }
      const response = await action.run(fields.reason.value.trim(), fields);
      close(event);
      set({ notice: action.result?.(response) });
      done();
    } catch (error) {
      set({ busy: false, actionError: error });
    }
  };
  return dialog({ ref: showOnce, onClose: () => set({ action: null, actionError: null, busy: false }), 'aria-label': action.title },
    form({ onSubmit: submit, key: action.title },
      h2({}, action.title),
      action.preview && div({ class: 'preview', tabindex: 0 }, action.preview),
      action.fields,
      action.run && label({}, 'Reason ', input({ name: 'reason', class: 'long', required: true, maxlength: 500, autocomplete: 'off', autofocus: true })),
      problem(actionError),
      div({ class: 'actions' },
        (action.run || action.next) && button({ class: 'go', disabled: busy }, action.next ? 'Preview' : action.title),
        button({ type: 'button', onClick: close }, 'Cancel'))));
}

const showOnce = shown => {
  shown?.showModal();
};
