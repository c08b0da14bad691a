// Steps through the story of StoryPage. Step 0 is the start. All texts reach the page as text nodes.
"use strict";

const MAX_ROWS = 200;
const MAX_LISTED_STEPS = 100;
const MAX_LISTED_CHARS = 200;

const byId = id => document.getElementById(id);
const story = JSON.parse(byId("story").textContent);
const last = story.steps.length;
let current = 0;

function element(tag, className, ...children) {
  const made = document.createElement(tag);
  made.className = className;
  made.append(...children);
  return made;
}

// The indexes of the items that contain the text of a filter, in any case.
function matching(items, filter, textOf) {
  const wanted = byId(filter).value.trim().toLowerCase();
  return [...items.keys()].filter(i => !wanted || textOf(items[i], i).toLowerCase().includes(wanted));
}

// The keys are the steps from which the answers hold, in ascending order.
const answer = lane => `${lane.name} → ${Object.entries(lane.answers).findLast(([from]) => Number(from) <= current)[1]}`;

function showStep() {
  const step = story.steps[current - 1];
  byId("step-title").textContent = step ? `Step ${current}: ${step.actor}` : "Start";
  const parts = [];
  if (step) {
    const changes = step.changes.slice(0, MAX_ROWS).map(line => element("li", "", line));
    const rest = step.changes.length - changes.length;
    if (step.sentence) parts.push(element("p", "sentence", `${step.sentence}.`));
    parts.push(element("p", "call", step.call), element("p", "", step.note), element("ul", "changes", ...changes));
    if (rest > 0) parts.push(element("p", "eyebrow", `Further changes: ${rest}. Filter the state to find them.`));
    if (changes.length === 0) parts.push(element("p", "eyebrow", "The step changes none of the variables."));
  } else if (last > 0) {
    parts.push(element("p", "", "Use the buttons or the arrow keys to step through the run, or click on a step."));
  }
  if (story.answers.length > 0) parts.push(element("p", "answers", `What DNS answers: ${story.answers.map(answer).join(". ")}.`));
  if (current === story.end) parts.push(element("p", "result", document.querySelector("h1").textContent));
  if (current === last && story.repeatsFrom) parts.push(element("p", "", `The run continues with step ${story.repeatsFrom}.`));
  byId("step").replaceChildren(...parts);
}

function showState() {
  const values = story.rows.map(row => row.start);
  story.steps.slice(0, current).forEach(step => Object.assign(values, step.writes));
  const written = story.steps[current - 1]?.writes ?? {};
  let found = matching(story.rows, "state-filter", (row, i) => `${row.place} ${values[i]}`);
  if (found.length > MAX_ROWS) {
    found = [...found.filter(i => i in written), ...found.filter(i => !(i in written) && values[i] !== "nothing")];
  }
  const rows = found.slice(0, MAX_ROWS).map(i => {
    const name = element("th", "", story.rows[i].place);
    name.scope = "row";
    const value = i in written ? element("mark", "", values[i]) : values[i];
    return element("tr", current === story.end && story.rows[i].isRead ? "result" : "", name, element("td", "", value));
  });
  byId("state-title").textContent = current ? `State after step ${current}` : "Initial state";
  byId("state").replaceChildren(...rows);
  byId("state-rest").textContent = rest(rows.length, found.length, "values");
}

function showList() {
  const found = matching(story.steps, "list-filter", step => [step.actor, step.sentence, step.call, step.note, ...step.changes].join(" "));
  const earlier = found.filter(i => i < current).length;
  const from = Math.max(0, Math.min(earlier - MAX_LISTED_STEPS / 2, found.length - MAX_LISTED_STEPS));
  const hadFocus = byId("list").contains(document.activeElement);
  const items = found.slice(from, from + MAX_LISTED_STEPS).map(i => {
    const step = story.steps[i];
    const call = element("span", "call", brief(step.call));
    const text = step.sentence ? [`${brief(step.sentence)}. `, call] : [`${step.actor}: `, call, ` ${brief(step.note)}`];
    const button = element("button", "", `${i + 1}. `, ...text);
    button.onclick = () => show(i + 1);
    if (i + 1 === current) button.ariaCurrent = "step";
    return element("li", "", button);
  });
  byId("list").replaceChildren(...items);
  if (hadFocus) byId("list").querySelector("[aria-current]")?.focus({preventScroll: true});
  byId("list-rest").textContent = rest(items.length, found.length, "steps");
}

const brief = text => text.length > MAX_LISTED_CHARS ? `${text.slice(0, MAX_LISTED_CHARS)}…` : text;

function rest(shown, all, noun) {
  if (all === 0) return `There are no such ${noun}.`;
  return shown < all ? `These are ${shown} of ${all} ${noun}. The filter finds the others.` : "";
}

function moveCursor() {
  const left = story.edges[current];
  const width = Math.max(3, story.edges[current + 1] - left);
  byId("cursor").setAttribute("x", left);
  byId("cursor").setAttribute("width", width);
  const view = byId("columns");
  view.scrollLeft = Math.min(left, Math.max(view.scrollLeft, left + width - view.clientWidth));
}

const following = () => (current === last && story.repeatsFrom) || Math.min(last, current + 1);

function show(step) {
  current = Math.max(0, Math.min(last, step));
  byId("slider").value = current;
  byId("position").textContent = `Step ${current} of ${last}`;
  byId("first").ariaDisabled = byId("previous").ariaDisabled = current === 0;
  byId("next").ariaDisabled = following() === current && !story.repeatsFrom;
  byId("end").ariaDisabled = current === story.end;
  moveCursor();
  showStep();
  showState();
  showList();
}

byId("first").onclick = () => show(0);
byId("previous").onclick = () => show(current - 1);
byId("next").onclick = () => show(following());
byId("end").onclick = () => show(story.end);
byId("slider").max = last;
byId("slider").oninput = event => show(event.target.valueAsNumber);
byId("state-filter").oninput = showState;
byId("list-filter").oninput = showList;
byId("cursor").ownerSVGElement.onclick = event => {
  const x = event.clientX - event.currentTarget.getBoundingClientRect().left;
  show(story.edges.findLastIndex(edge => edge <= x));
};

const KEYS = {Home: "first", ArrowLeft: "previous", ArrowRight: "next", End: "end"};
document.onkeydown = event => {
  const hasModifier = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
  if (KEYS[event.key] && !hasModifier && !event.target.matches("[type=search], pre")) {
    event.preventDefault();
    byId(KEYS[event.key]).click();
  }
};

show(0);
