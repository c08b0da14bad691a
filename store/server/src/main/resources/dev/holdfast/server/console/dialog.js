// The dialog of a change: its form, the preview of what would change, and the reason.
import { effect } from './effect.js';
import { clock, problem, tags } from './parts.js';

const { button, dialog, div, form, h2, input, label, strong } = tags;

// A button that opens the dialog for the action that `prepare` returns. `set` changes the data of the view.
export const offer = (text, prepare, set, attributes = {}) =>
  button(
    {
      type: 'button',
      key: text,
      ...attributes,
      onClick: async () => {
        try {
          set({ action: await prepare() });
          focusStep();
        } catch (error) {
          set({ action: { title: 'There is no preview', preview: problem(error) } });
        }
      },
    },
    text,
  );

const heading = ({ title, subject }) => (subject ? `${title} ${subject}` : title);

function submitText({ title, next, overrides }) {
  if (next) {
    return 'Preview';
  }
  return overrides ? `Override and ${title.toLowerCase()}` : title;
}

// The button of a change can be far below the place of its result.
const reveal = element => {
  element?.scrollIntoView({ block: 'nearest' });
};

// What the last change has done.
export const outcome = ({ notice, set }) =>
  notice &&
  div(
    { class: 'notice', role: 'status', tabindex: -1, key: notice.at, ref: reveal },
    div(
      { class: 'actions' },
      strong({}, `Done at ${clock(notice.at)}: ${heading(notice.action)}`),
      notice.undo && offer('Roll back …', notice.undo, set),
      button({ class: 'plain', onClick: () => set({ notice: null }) }, 'Close'),
    ),
    notice.action.result ? div({}, notice.action.result(notice.response)) : effect(notice.response.header),
  );

// Counts the requests of the dialog and its closings, so that only the answer to the last request is shown.
let requests = 0;

// The reason stays while the dialog goes back and forth between its steps.
let reason = '';

// Puts the cursor where the person has to go on.
function focusStep() {
  const candidates = ['[aria-invalid=true]', '[data-first]', '[name=reason]', 'input, button'];
  candidates
    .map(selector => document.querySelector(`dialog :is(${selector})`))
    .find(Boolean)
    ?.focus();
}

// An action is one step of the dialog. It has a `title`, and these optional parts:
//   preview           what would change, or why the change is refused
//   fields            its inputs, or a function that returns them for the problems that the node has found in them
//   revise(fields)    returns the action with a new preview, if the fields alter the change
//   next(fields)      returns the next action, if this one needs input before its preview
//   back()            returns the action before this one
//   run(reason, fields)  makes the change
//   overrides         true if `run` also grants an override
//   recover(error)    returns the action with which to go on after `run` has failed, if there is one
//   result(response)  replaces the effect as the outcome
//   undo(response)    returns a function that prepares the rollback, if there is one
// An action without `next` and `run` is refused or would change nothing. `done` is called after the change.
export function confirmation({ action, actionError, busy }, set, done = () => {}) {
  if (!action) {
    return null;
  }
  // A dialog that closes itself gives the focus back to its button.
  const close = () => document.querySelector('dialog').close();
  const closed = () => {
    requests++;
    reason = '';
    set({ action: null, actionError: null, busy: false });
  };
  const revise = async ({ target }) => {
    const own = ++requests;
    set({ busy: true, actionError: null });
    const revised = await action.revise(target.form.elements).catch(error => ({ ...action, preview: problem(error), run: undefined }));
    if (own === requests) {
      set({ action: revised, busy: false });
    }
  };
  // `work` returns the next action, or nothing once the change is made.
  const advance = async work => {
    const own = ++requests;
    set({ busy: true, actionError: null });
    const next = await work().then(
      found => ({ action: found }),
      error => ({ actionError: error }),
    );
    if (own === requests && (next.action || next.actionError)) {
      set({ ...next, busy: false });
      focusStep();
    }
  };
  const run = async fields => {
    const own = requests;
    let response;
    try {
      response = await action.run(reason.trim(), fields);
    } catch (error) {
      return (await action.recover?.(error)) || Promise.reject(error);
    }
    if (own === requests) {
      close();
    }
    set({ notice: { action, response, undo: action.undo?.(response), at: Date.now() } });
    // The button that opened the dialog may be gone with its row. From the outcome, the Tab key reaches the rollback.
    document.querySelector('.notice')?.focus();
    done();
    return undefined;
  };
  const submit = event => {
    event.preventDefault();
    const fields = event.target.elements;
    if (!busy && (action.next || action.run)) {
      advance(async () => (action.next ? action.next(fields) : run(fields)));
    }
  };
  const placesProblems = typeof action.fields === 'function';
  const problems = (placesProblems && actionError?.isOfForm && actionError.problems) || undefined;
  return dialog(
    { ref: showOnce, onClose: closed, 'aria-label': action.title, class: action.wide ? 'roomy' : undefined },
    form(
      { onSubmit: submit, key: action.title },
      h2({}, heading(action)),
      action.preview && div({ class: 'preview', tabindex: 0 }, action.preview),
      div({ onInput: action.revise && revise }, placesProblems ? action.fields(problems || {}) : action.fields),
      action.run &&
        label(
          {},
          'Reason ',
          input({
            name: 'reason',
            class: 'long',
            required: true,
            maxlength: 500,
            autocomplete: 'off',
            autofocus: true,
            value: reason,
            onInput: event => {
              reason = event.target.value;
            },
          }),
        ),
      !problems && problem(actionError),
      div(
        { class: 'actions' },
        (action.run || action.next) && button({ class: action.overrides ? 'risky' : 'go', disabled: busy }, submitText(action)),
        action.back && button({ type: 'button', disabled: busy, onClick: () => advance(async () => action.back()) }, 'Back'),
        button({ type: 'button', onClick: close }, 'Cancel'),
      ),
    ),
  );
}

const showOnce = shown => {
  shown?.showModal();
};
