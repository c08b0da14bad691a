// The dialogs that edit the SOA record of a zone, and delete a zone.
import { ApiError, all, call, change, readForm } from './api.js';
import { textField } from './fields.js';
import { absolute } from './filters.js';
import { previewPastGuards } from './override.js';
import { counted, cut, grid, records, tags } from './parts.js';
import { aLabels, readable } from './unicode.js';
import { result, soaLine } from './zone-forms.js';

const { a, div, li, p, strong, ul } = tags;

const NAMES_SHOWN = 10;

const readZone = async name => (await call('ZoneService/GetZone', { name })).zone;

// The labels of the SOA's times, by their fields in the API.
const TIMES = { refreshSeconds: 'Refresh', retrySeconds: 'Retry', expireSeconds: 'Expire', minimumSeconds: 'Negative TTL', ttlSeconds: 'TTL' };

const draftOf = soa => Object.fromEntries(['primaryNameServer', 'responsibleMailbox', ...Object.keys(TIMES)].map(field => [field, String(soa[field] ?? 0)]));

const soaDifference = (before, after) =>
  div({ class: 'records' }, div({ class: 'removed' }, `− ${soaLine(before)}`), div({ class: 'added' }, `+ ${soaLine(after)}`));

// If the SOA record is no longer that of `zone`, returns the form again, in which the fields that the person has not touched follow it.
async function overtaken(zone, draft) {
  const now = await readZone(zone.name);
  if (soaLine(now.soa) === soaLine(zone.soa)) {
    return undefined;
  }
  const before = draftOf(zone.soa);
  const touched = Object.entries(draft).filter(([field, text]) => text !== before[field]);
  return soaForm(
    now,
    { ...draftOf(now.soa), ...Object.fromEntries(touched) },
    div(
      { class: 'conflict', role: 'alert' },
      p({}, strong({}, 'The SOA record has changed in the meantime. Nothing of your change was saved.')),
      soaDifference(zone.soa, now.soa),
      p({}, 'The form has the live record, with the fields that you have changed.'),
    ),
  );
}

async function soaPreview(zone, draft) {
  const { request, warnings } = await readForm('soa', { zone: zone.name, ...draft });
  const isSame = soaLine(request.soa) === soaLine(zone.soa);
  return (
    (await overtaken(zone, draft)) || {
      title: 'Save',
      subject: `the SOA record of ${zone.name}`,
      preview: isSame
        ? p({}, 'Nothing changes, because this SOA record is already live.')
        : [soaDifference(zone.soa, request.soa), p({}, 'The serial rises by one.')],
      warnings,
      back: () => soaForm(zone, draft),
      // The API has no compare-and-swap for an SOA record, so the dialog compares right before it writes.
      run:
        !isSame &&
        (async reason => {
          const next = await overtaken(zone, draft);
          return next ? Promise.reject(Object.assign(new Error('The SOA record has changed.'), { next })) : change('ZoneService/ImportZone', request, reason);
        }),
      recover: ({ next }) => next,
      result: result(() => soaDifference(zone.soa, request.soa)),
      undo:
        ({ zone: saved }) =>
        () =>
          soaPreview(saved, draftOf(zone.soa)),
    }
  );
}

const soaForm = (zone, draft, notice) => ({
  title: 'Edit',
  subject: `the SOA record of ${zone.name}`,
  fields: problems => [
    notice,
    div(
      { class: 'editor' },
      div(
        { class: 'value' },
        textField('Primary name server', draft, 'primaryNameServer', { problem: problems.primaryNameServer, first: true }),
        textField('Mailbox', draft, 'responsibleMailbox', { problem: problems.responsibleMailbox, hint: 'A name, or an email address' }),
      ),
      div(
        { class: 'value' },
        Object.entries(TIMES).map(([field, text]) => textField(text, draft, field, { problem: problems[field], hint: 'Seconds, or 1h', width: 'narrow' })),
      ),
    ),
  ],
  next: () => soaPreview(zone, draft),
});

export async function soaStep(name) {
  const zone = await readZone(name);
  return soaForm(zone, draftOf(zone.soa));
}

const whatGoes = ({ name, signed }, { nameCount, isStaged }, { entries, more }, heads) => [
  p({ class: 'problem' }, strong({}, 'This cannot be rolled back. '), 'To keep a copy of the records, cancel and press "Export" first.'),
  ul(
    {},
    li({}, `The zone is deleted with its ${counted(nameCount, 'name')}.`),
    li({}, `So are the earlier versions of its records and its guards${isStaged ? ', and its rollout policy' : ''}.`),
    signed && li({}, 'Its DNSSEC keys are deleted. If the parent still has a DS record, resolvers reject a new zone of this name.'),
    heads.length > 0 && li({}, `Plan files of the source ${heads.map(({ source }) => source).join(', ')} have this zone. Remove them there too.`),
    li({}, `If your registrar delegates ${name} to these nodes, remove that delegation there.`),
  ),
  grid(
    'Names of the zone',
    ['name', 'records'],
    entries.map(one => [readable(one.name), records(one.recordSets)]),
    'The zone has no records.',
  ),
  cut(more, `The first ${entries.length} names are shown.`),
];

export async function deleteZoneStep(name) {
  const [zone, listed, { entries: heads }, { tried, notice, overrides, send }] = await Promise.all([
    readZone(name),
    all('RecordSetService/ListRecordSets', { selection: { zone: name } }, 'endpoints', NAMES_SHOWN),
    all('SourceService/ListHeads', { zone: name }, 'heads'),
    previewPastGuards(assumedOverride => readForm('zone-deletion', { zone: name, ...assumedOverride })),
  ]);
  const heading = { title: 'Delete', subject: `the zone ${zone.name}` };
  if (!send) {
    return { ...heading, preview: notice };
  }
  const draft = {};
  return {
    ...heading,
    preview: [notice, whatGoes(zone, tried, listed, heads)],
    overrides,
    isDestructive: true,
    fields: problems => textField("To confirm, type the zone's name", draft, 'zone', { problem: problems.zone, first: true, required: true }),
    run: async reason => {
      if (absolute((await aLabels(draft.zone.trim())).toLowerCase()) !== zone.name) {
        throw new ApiError({ message: 'The name is wrong.', problems: { zone: `this is not ${zone.name} Nothing was deleted.` } });
      }
      return send(reason, overrideIds => change('ZoneService/DeleteZone', { name: zone.name, overrideIds }, reason));
    },
    endsZone: true,
    result: ({ header: { warnings = [] } }) => [
      p({}, `The zone and its ${counted(tried.nameCount, 'name')} were deleted. `, a({ href: '#/zones' }, 'Go to the other zones.')),
      warnings.map(text => p({ class: 'problem' }, text)),
    ],
  };
}
