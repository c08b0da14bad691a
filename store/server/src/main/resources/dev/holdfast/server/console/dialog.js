// The dialog of a change: its form, the preview of what would change, and the reason.
import { effect } from './effect.js';
import { capitalized } from './fields.js';
import { clock, problem, tags } from './parts.js';
import { readable } from './unicode.js';

const { button, dialog, div, form, h2, input, label, li, p, strong, ul } = tags;

const MAX_REASON = 500;

// A preview that takes longer opens its dialog with a note, so that the click visibly has an effect.
const NOTE_AFTER = 500;

async function open(title, prepare, set) {
  const own = ++requests;
  const waiting = { title, preview: p({ role: 'status' }, 'The node is searching for what this would change.') };
  const timer = setTimeout(() => own === requests && set({ action: waiting }), NOTE_AFTER);
  const action = await (async () => prepare())().catch(error => ({ title: 'There is no preview', preview: problem(error) }));
  clearTimeout(timer);
  if (own === requests) {
    set({ action });
    focusStep();
  }
}

// A button that opens the dialog for the action that `prepare` returns. `set` changes the data of the view.
export const offer = (text, prepare, set, attributes = {}) =>
  button({ type: 'button', key: text, ...attributes, onClick: () => open(attributes['aria-label'] || text.replace(' …', ''), prepare, set) }, text);

const heading = ({ title, subject }) => readable(subject ? `${title} ${subject}` : title);

function submitText({ title, next, overrides, warnings = [] }) {
  if (next) {
    return 'Preview';
  }
  return overrides ? `Override and ${title.toLowerCase()}` : warnings.length > 0 ? `${title} anyway` : title;
}

// Whether the person has already decided everything about this action. `confirmed` are the warnings that the person has accepted.
const needsNoDialog = ({ isDecided, run, overrides, warnings = [] }, confirmed = []) =>
  isDecided && run && !overrides && warnings.every(text => confirmed.includes(text));

// Returns the `action` that has made the change with its `response`, or the `next` step if the person has to decide anew.
async function carryOut(action, why, fields) {
  try {
    return { action, why, response: await action.run(why, fields) };
  } catch (error) {
    const next = await action.recover?.(error);
    if (!next) {
      throw error;
    }
    return needsNoDialog(next, action.warnings) ? carryOut(next, why, fields) : { next };
  }
}

function announce(made, set, done) {
  set({ notice: { ...made, undo: made.action.undo?.(made.response), done, at: Date.now() } });
  // The button that opened the dialog may be gone with its row. From the outcome, the Tab key reaches the rollback.
  document.querySelector('.notice')?.focus();
  done();
}

// Returns the undo's dialog only if there is something to decide, or if it has failed.
async function undoAtOnce(notice, set) {
  set({ notice: { ...notice, isUndoing: true } });
  let action;
  try {
    action = await notice.undo();
    const made = needsNoDialog(action) ? await carryOut(action, `undo: ${notice.why}`.slice(0, MAX_REASON)) : { next: action };
    if (made.next) {
      set({ notice });
    } else {
      set({ action: null });
      announce(made, set, notice.done);
    }
    return made.next;
  } catch (error) {
    set({ notice });
    return { title: 'Undo', ...action, preview: [problem(error), action?.preview] };
  }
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
      strong({}, `Done at ${clock(notice.at)}: `, heading(notice.action)),
      notice.undo &&
        (notice.action.undoesAtOnce
          ? offer('Undo', () => undoAtOnce(notice, set), set, { disabled: notice.isUndoing })
          : offer('Roll back …', notice.undo, set)),
      button({ class: 'plain', onClick: () => set({ notice: null }) }, 'Close'),
    ),
    notice.action.result ? div({}, notice.action.result(notice.response)) : effect(notice.response.header, { isDone: true }),
  );

// The box has the word "Warning" as its heading. A name at the start of a sentence keeps its case.
const withoutLabel = text => text.replace(/^Warning: /, '').replace(/^[a-z]+ /, capitalized);

// The key clears the box when the warnings change, because the person has not read the new ones.
const warningBox = (warnings = [], asks) =>
  warnings.length > 0 &&
  div(
    { class: 'warnings', role: 'group', 'aria-label': 'Warnings', key: warnings.join() },
    strong({}, warnings.length === 1 ? 'Warning' : `${warnings.length} warnings`),
    ul(
      { tabindex: 0 },
      warnings.map(text => li({}, withoutLabel(text))),
    ),
    asks &&
      label(
        { class: 'check' },
        input({ type: 'checkbox', name: 'confirmed', required: true }),
        ` I have read ${warnings.length === 1 ? 'this warning' : 'these warnings'}, and want to go on`,
      ),
  );

// Counts the requests of the dialog and its closings, so that only the answer to the last request is shown.
let requests = 0;

// The reason stays while the dialog goes back and forth between its steps.
let reason = '';

// Puts the cursor where the person has to go on.
function focusStep() {
  const candidates = ['[aria-invalid=true]', '[data-first]', '[name=confirmed]', '[name=reason]', 'input, button'];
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
//   warnings          the sentences that the person has to confirm before `run`
//   isDestructive     true if its button is red even without an override or a warning
//   isDecided         true if it repeats or undoes what the person has decided, so that `recover` and `undo` need not ask again
//   recover(error)    returns the action with which to go on after `run` has failed, if there is one
//   result(response)  replaces the effect as the outcome
//   undo(response)    returns a function that prepares the rollback, if there is one
//   undoesAtOnce      true if that rollback takes one click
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
      if (next.action) {
        // A confirmation counts only for the step in which it was given.
        Object.assign(document.querySelector('dialog [name=confirmed]') || {}, { checked: false });
      }
      focusStep();
    }
  };
  const run = async fields => {
    const own = requests;
    const made = await carryOut(action, reason.trim(), fields);
    if (!made.next) {
      if (own === requests) {
        close();
      }
      announce(made, set, done);
    }
    return made.next;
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
      warningBox(action.warnings, Boolean(action.run)),
      action.run &&
        label(
          {},
          'Reason ',
          input({
            name: 'reason',
            class: 'long',
            required: true,
            maxlength: MAX_REASON,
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
        (action.run || action.next) &&
          button({ class: action.overrides || action.isDestructive || action.warnings?.length > 0 ? 'risky' : 'go', disabled: busy }, submitText(action)),
        action.back && button({ type: 'button', disabled: busy, onClick: () => advance(async () => action.back()) }, 'Back'),
        button({ type: 'button', onClick: close }, 'Cancel'),
      ),
    ),
  );
}

const showOnce = shown => {
  shown?.showModal();
};
