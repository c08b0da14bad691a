// One zone: its records, its settings, and the buttons that change them.
import { exportZone } from './api.js';
import { confirmation, offer, outcome } from './dialog.js';
import { absolute } from './filters.js';
import { problem, tags } from './parts.js';
import { addStep } from './record-changes.js';
import { recordList, startRecords } from './records.js';
import { startFacts, zoneFacts } from './zone-facts.js';
import { importStep } from './zone-forms.js';

const { button, div, h1, p, section } = tags;

const DOWNLOAD_KEPT = 60000;

export function start(subject, set) {
  const name = absolute(subject.toLowerCase());
  const stopRecords = startRecords(name, set);
  const facts = startFacts(name, set);
  set({ name, refreshFacts: facts.refresh });
  return () => {
    facts.stop();
    stopRecords();
  };
}

async function download(name, set) {
  set({ isExporting: true, exportError: null });
  try {
    const href = URL.createObjectURL(await exportZone(name));
    Object.assign(document.createElement('a'), { href, download: name === '.' ? 'root.zone' : `${name}zone` }).click();
    setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_KEPT);
    set({ isExporting: false });
  } catch (exportError) {
    set({ isExporting: false, exportError });
  }
}

const buttons = ({ name, records: { mayReadAll, mayChangeAll, mayChangeSome } = {}, isExporting, set }) =>
  div(
    { class: 'actions' },
    mayChangeSome && offer('Add a record set …', () => addStep(name), set, { class: 'go', 'aria-keyshortcuts': 'a' }),
    mayChangeAll && offer('Import …', () => importStep({ zone: name }), set),
    mayReadAll && button({ 'aria-disabled': isExporting, onClick: () => isExporting || download(name, set) }, isExporting ? 'Exporting' : 'Export'),
  );

export function view(data) {
  const { name, records, recordsError, factsError, exportError, search, refreshFacts, set } = data;
  const changed = () => {
    search();
    refreshFacts();
  };
  // Somebody with a role for only a part of the zone sees those records, and not the zone's settings.
  const seesPart = records && !records.mayReadAll;
  const failsAlike = recordsError && recordsError.code === factsError?.code;
  return div(
    {},
    div({ class: 'headline' }, h1({}, name), buttons(data)),
    outcome(data),
    problem(exportError),
    seesPart ? p({ class: 'quiet' }, 'Your roles cover only a part of this zone.') : !failsAlike && zoneFacts(data),
    section({ 'aria-label': 'Records' }, recordList(data)),
    confirmation(data, set, changed),
  );
}
