// One zone: its records, its settings, and the buttons that change them.
import { exportZone } from './api.js';
import { confirmation, offer, outcome } from './dialog.js';
import { absolute } from './filters.js';
import { problem, tags } from './parts.js';
import { addStep } from './record-changes.js';
import { recordList, startRecords } from './records.js';
import { readable } from './unicode.js';
import { deleteZoneStep, soaStep } from './zone-changes.js';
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
    mayChangeSome && offer('Add a record …', () => addStep(name), set, { class: 'go', 'aria-keyshortcuts': 'a' }),
    mayChangeAll && offer('Import …', () => importStep({ zone: name }), set),
    mayChangeAll && offer('Edit the SOA …', () => soaStep(name), set),
    mayReadAll && button({ 'aria-disabled': isExporting, onClick: () => isExporting || download(name, set) }, isExporting ? 'Exporting' : 'Export'),
    mayChangeAll && offer('Delete the zone …', () => deleteZoneStep(name), set),
  );

export function view(data) {
  const { name, records, recordsError, factsError, exportError, notice, afterChange, refreshFacts, set } = data;
  const changed = () => {
    afterChange();
    refreshFacts();
  };
  // Somebody with a role for only a part of the zone sees those records, and not the zone's settings.
  const seesPart = records && !records.mayReadAll;
  const failsAlike = recordsError && recordsError.code === factsError?.code;
  // The reads of a zone that was just deleted fail, which is no news.
  const isGone = notice?.action.endsZone;
  return div(
    {},
    div({ class: 'headline' }, h1({}, readable(name)), !isGone && buttons(data)),
    outcome(data),
    problem(exportError),
    !isGone && (seesPart ? p({ class: 'quiet' }, 'Your roles cover only a part of this zone.') : !failsAlike && zoneFacts(data)),
    !isGone && section({ 'aria-label': 'Records' }, recordList(data)),
    confirmation(data, set, changed),
  );
}
