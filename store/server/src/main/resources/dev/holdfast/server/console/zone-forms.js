// The dialogs that create a zone and import a zone file.
import { prepare } from './actions.js';
import { change, readForm } from './api.js';
import { textField } from './fields.js';
import { previewPastGuards } from './override.js';
import { counted, cut, difference, grid, records, tags, zoneLink } from './parts.js';
import { readable } from './unicode.js';

const { button, div, input, label, p } = tags;

// The node refuses a file of this size with its reason. It would drop a much larger request unread.
const MAX_FILE_BYTES = 1 << 20;

export const soaLine = ({
  ttlSeconds = 0,
  primaryNameServer,
  responsibleMailbox,
  refreshSeconds = 0,
  retrySeconds = 0,
  expireSeconds = 0,
  minimumSeconds = 0,
}) =>
  `SOA ${ttlSeconds} ${primaryNameServer} ${responsibleMailbox} (refresh ${refreshSeconds}, retry ${retrySeconds}, expire ${expireSeconds}, negative TTL ${minimumSeconds})`;

export const result =
  text =>
  ({ zone, header: { warnings = [] }, ...response }) => [
    p({}, 'Zone ', zoneLink(zone.name), ` is live with serial ${zone.serial}.`),
    text && div({}, text(response)),
    warnings.map(warning => p({ class: 'problem' }, warning)),
  ];

export const createStep = (draft = {}) => ({
  title: 'Create a zone',
  fields: problems =>
    div(
      { class: 'editor' },
      textField('Name of the zone', draft, 'zone', { problem: problems.zone, placeholder: 'eu.example.', first: true }),
      textField('Name servers', draft, 'servers', {
        problem: problems.servers,
        placeholder: 'ns1.example. ns2.example.',
        hint: 'Full names, separated by spaces or commas. The first one is the primary in the SOA record.',
      }),
      div(
        { class: 'value' },
        textField('Email address (optional)', draft, 'mailbox', { problem: problems.mailbox, hint: 'The default is hostmaster at the zone.' }),
        textField('TTL (optional)', draft, 'ttl', { problem: problems.ttl, hint: 'Of the SOA and NS records', width: 'medium' }),
      ),
    ),
  next: async () => {
    const { request, warnings } = await readForm('zone', draft);
    return {
      title: 'Create',
      subject: request.name,
      preview: [
        p({}, 'The zone begins with these records:'),
        div({ class: 'records added' }, soaLine(request.soa)),
        div({ class: 'added' }, records(request.apex)),
      ],
      warnings,
      back: () => createStep(draft),
      run: reason => change('ZoneService/CreateZone', request, reason),
      result: result(),
    };
  },
});

const base64 = blob =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result.split(',')[1] || '');
    reader.onerror = () => reject(new Error('The browser cannot read the file. If you have changed it, choose it again.'));
    reader.readAsDataURL(new Blob([blob.slice(0, MAX_FILE_BYTES)]));
  });

// A click on a line's number selects that line in the text.
function selectLine(line) {
  const area = document.getElementById('field-text');
  const before = area.value.split('\n').slice(0, line);
  const end = before.join('\n').length;
  area.focus();
  area.setSelectionRange(end - before.at(-1).length, end);
  area.scrollTop = (line - 3) * parseFloat(getComputedStyle(area).lineHeight);
}

const lineTable = (caption, column, problems, cell = String) =>
  grid(
    caption,
    ['line', column],
    problems.map(({ line, text }) => [cell(line), text]),
  );

const errorList = ({ errors, errorCount }) =>
  div(
    { class: 'lines' },
    p({ class: 'problem', role: 'alert', tabindex: -1, 'data-first': '' }, `The file has ${counted(errorCount, 'error')}, so nothing of it is imported.`),
    lineTable('Errors', 'error', errors, line => button({ type: 'button', 'aria-label': `Go to line ${line}`, onClick: () => selectLine(line) }, line)),
    cut(errorCount > errors.length, `The first ${errors.length} are shown.`),
  );

function importPreview({ request, warnings: all, difference: { isAny, changesSoa, liveSoa, added, replaced, unchanged, changes } }) {
  const warnings = all.filter(({ check }) => !check);
  return [
    p(
      {},
      !isAny
        ? 'Nothing changes, because the whole file is already live.'
        : liveSoa
          ? `The zone exists. The file adds ${counted(added, 'name')}, replaces the records of ${replaced}, and repeats ${unchanged}. Names that are not in the file stay.`
          : `This creates the zone with ${counted(added, 'name')}.`,
    ),
    warnings.length > 0 && div({ class: 'lines' }, lineTable('Remarks on the file', 'remark', warnings)),
    changesSoa &&
      div(
        { class: 'records' },
        liveSoa && div({ class: 'removed' }, `− ${soaLine(liveSoa)}`),
        div({ class: 'added' }, `+ ${soaLine(request.soa)}, serial ${request.serial || 1}`),
      ),
    changes.length > 0 &&
      grid(
        'Changes of names',
        ['name', 'change'],
        changes.map(({ before, after }) => [readable(after.name), difference(before, after)]),
      ),
    cut(added + replaced > changes.length, `The first ${changes.length} are shown.`),
  ];
}

async function tryImport(draft) {
  const back = () => importStep(draft);
  const form = { zone: draft.zone, fileName: draft.fileName, file: await base64(draft.file || new Blob([draft.text || ''])) };
  const {
    tried: read,
    notice,
    overrides,
    warnings,
    send,
  } = await previewPastGuards(assumedOverride =>
    readForm('zone-file', { ...form, ...assumedOverride }).catch(error => (error.refusals?.length ? { refusals: error.refusals } : Promise.reject(error))),
  );
  if (!send) {
    return { title: 'Import', subject: draft.zone, back, preview: notice };
  }
  if (read.errors) {
    return importStep(draft, read);
  }
  const {
    request,
    difference: { isAny, liveSoa, added, replaced },
  } = read;
  return {
    title: 'Import',
    subject: request.zone,
    wide: true,
    preview: [notice, importPreview(read)],
    overrides,
    warnings: [...read.warnings.filter(({ check }) => check).map(({ line, text }) => (line ? `Line ${line}: ${text}` : text)), ...warnings],
    back,
    run: isAny && (reason => send(reason, overrideIds => change('ZoneService/ImportZone', { ...request, overrideIds }, reason))),
    result: result(() => `${counted(added + replaced, 'name')} changed.`),
    undo: ({ generation }) => liveSoa && replaced > 0 && (() => prepare({ rollBack: { allOfPlan: generation, leaveUnfrozen: true } })),
  };
}

// The node gets the bytes of a chosen file, whatever its encoding. Once the person edits the text, it gets that text instead.
export function importStep(draft, invalid) {
  const choose = async ({ target }) => {
    const [file] = target.files;
    if (file) {
      draft.file = file;
      draft.fileName = file.name;
      draft.text = await file.slice(0, MAX_FILE_BYTES).text();
      document.getElementById('field-text').value = draft.text;
    }
  };
  // Choosing the same file again, after its correction, must count as a change.
  const forget = ({ target }) => {
    target.value = '';
  };
  return {
    title: 'Import a zone file',
    wide: true,
    fields: problems =>
      div(
        { class: 'editor' },
        invalid && errorList(invalid),
        div(
          { class: 'value' },
          textField('Name of the zone', draft, 'zone', {
            problem: problems.zone,
            hint: 'Leave it empty if the file names its zone, or is called like eu.example.zone.',
            first: true,
          }),
          div({ class: 'field' }, label({ for: 'field-file' }, 'Load a file'), input({ id: 'field-file', type: 'file', onClick: forget, onChange: choose })),
        ),
        textField('Text of the zone file', draft, 'text', {
          problem: problems.file,
          control: 'lines',
          rows: 12,
          wrap: 'off',
          typed: () => {
            draft.file = undefined;
          },
        }),
      ),
    next: () => tryImport(draft),
  };
}
