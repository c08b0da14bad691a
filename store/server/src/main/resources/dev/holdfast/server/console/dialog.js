// Asks for the reason of a change, after showing what would change.
import { effect } from './effect.js';
import { clock, problem, tags } from './parts.js';
const { button, dialog, div, form, h2, input, label, p, strong } = tags;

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

const heading = ({ title, subject }) => (subject ? `${title} ${subject}` : title);

// The button of a change can be far below the place of its result.
const reveal = element => {
  element?.scrollIntoView({ block: 'nearest' });
};

// What the last change has done.
export const outcome = ({ notice, set }) => notice && div({ class: 'notice', role: 'status', ref: reveal },
  p({}, strong({}, `Done at ${clock(notice.at)}: ${heading(notice.action)}`), button({ class: 'plain', onClick: () => set({ notice: null }) }, 'Close')),
  notice.action.result ? p({}, notice.action.result(notice.response)) : effect(notice.response.header));

// Counts the requests for a revised preview, so that only the answer to the last one is shown.
let revisions = 0;

// `action` has a title, a preview and optional fields. `run(reason, fields)` makes the change, and the optional `result(response)`
// replaces the effect as its outcome. If the fields alter the change, `revise(fields)` returns the action with a new preview. An
// action that needs input before its preview has `next(fields)`, which returns the next action. An action with neither `run` nor
// `next` is refused or would change nothing. `done` is called after the change.
export function confirmation({ action, actionError, busy }, set, done = () => {}) {
  if (!action) {
    return null;
  }
  // A dialog that closes itself gives the focus back to its button.
  const close = event => event.target.closest('dialog').close();
  const revise = async ({ target }) => {
    const own = ++revisions;
    set({ busy: true, actionError: null });
    const revised = await action.revise(target.form.elements).catch(error => ({ ...action, preview: problem(error), run: undefined }));
    if (own === revisions) {
      set({ action: revised, busy: false });
    }
  };
  const closed = () => {
    revisions++;
    set({ action: null, actionError: null, busy: false });
  };
  const submit = async event => {
    event.preventDefault();
    if (!action.run && !action.next) {
      return;
    }
    const fields = event.target.elements;
    set({ busy: true, actionError: null });
    try {
      if (action.next) {
        set({ action: await action.next(fields), busy: false });
        document.querySelector('dialog [name=reason]')?.focus();
        return;
      }
      const response = await action.run(fields.reason.value.trim(), fields);
      close(event);
      set({ notice: { action, response, at: Date.now() } });
      done();
    } catch (error) {
      set({ busy: false, actionError: error });
    }
  };
  return dialog({ ref: showOnce, onClose: closed, 'aria-label': action.title },
    form({ onSubmit: submit, key: action.title },
      h2({}, heading(action)),
      action.preview && div({ class: 'preview', tabindex: 0 }, action.preview),
      div({ onInput: action.revise && revise }, action.fields),
      action.run && label({}, 'Reason ', input({ name: 'reason', class: 'long', required: true, maxlength: 500, autocomplete: 'off', autofocus: true })),
      problem(actionError),
      div({ class: 'actions' },
        (action.run || action.next) && button({ class: 'go', disabled: busy }, action.next ? 'Preview' : action.title),
        button({ type: 'button', onClick: close }, 'Cancel'))));
}

const showOnce = shown => {
  shown?.showModal();
};
