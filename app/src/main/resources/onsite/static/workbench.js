// The editor of every kind of exercise: tabs, drafts, languages, keys. editor.jte has its parts.
import { browserStore, fetchPage, keep, kept, onMac, say, tabs, takeParts } from "./page.js";
import { makeFiles } from "./files.js";
import { makeSearch } from "./search.js";
import { makeChecks } from "./editor/checks.js";
import { indentStarters } from "./editor/preferences.js";
import { makeDrafts } from "./drafts.js";
import { makeVersions } from "./versions.js";
import { makePanes } from "./panes.js";
import { makeSubmitting } from "./submitting.js";
import { makeStepping } from "./debugger/stepping.js";
import { colorAll } from "./highlight.js";
import { tickClocks } from "./live.js";
import { joinRound } from "./room/room.js";
import { makeTutor } from "./tutor/tutor.js";
import "./story.js";

const UNDO_MILLIS = 20_000;
const REDRAW_MILLIS = 1_500;
const byId = (id) => document.getElementById(id);
const exercise = JSON.parse(byId("code").textContent);
const { languages } = exercise;
if (!exercise.first) indentStarters(languages); // a given program keeps its own style
// A mock round has its own drafts, on the server and in this browser.
const draftsName = exercise.round ? `${exercise.id}.${exercise.round}` : exercise.id;
// A tab that somebody chose while this script was still loading
const tapped = document.activeElement?.closest("[role=tab]");

/** Changes the address without loading it. */
function readdress(change) {
  const url = new URL(location);
  change(url);
  history.replaceState(null, "", url);
}

// The language that was asked for, or else the one chosen last, unless that would hide what was written here.
const asked = new URLSearchParams(location.search);
const isBegun = (id) => languages[id]?.draft || browserStore.get(`draft.${draftsName}.${id}`);
const usual = kept("onsite.language");
let language = [asked.get("language"), ...[usual, exercise.language].filter(isBegun), usual, exercise.language].find((id) => Object.hasOwn(languages, id));

// Parts that a verdict, a language or a draft may change. Unchanged parts keep their folds and their focus.
const partsOf = (page) => new Map([...page.querySelectorAll("[data-fresh]")].map((part) => [part.id, part.outerHTML]));
let served = partsOf(document);
let refreshes = 0;
async function refresh() {
  const number = ++refreshes;
  const url = new URL(exercise.address, location);
  url.searchParams.set("language", language);
  const html = await fetchPage(url).catch(() => null); // the next save or run reports that the server is down
  if (html === null || number !== refreshes) return;
  const before = served;
  served = partsOf(new DOMParser().parseFromString(html, "text/html"));
  takeParts(html, [...served.keys()].filter((id) => served.get(id) !== before.get(id)));
}

if (exercise.round) tickClocks();

const showTutor = byId("panel-tutor") && makeTutor({ address: exercise.address, language: () => language, save: () => drafts.flush() });

// Panes and tabs. A phone shows one pane at a time.
makePanes(byId("bench"));
const nameOf = (tab) => tab.id.slice(tab.id.indexOf("-") + 1);
const showAbout = tabs(byId("about-tabs"), (tab) => {
  readdress((url) => (url.hash = ["statement", "steps"].includes(nameOf(tab)) ? "" : nameOf(tab)));
  byId("panel-statement").parentElement.scrollTop = 0;
  if (nameOf(tab) === "tutor") showTutor();
  // Reading the solution counts against a mock round that starts soon after.
  const reread = nameOf(tab) === "solution" && byId("solution-text")?.dataset.reread;
  if (reread && !document.hidden) fetch(reread, { method: "POST", keepalive: true }).catch(() => {});
});
const showBelow = tabs(byId("result-tabs"), () => redraw(0));
const showPane = tabs(document.querySelector(".phone-tabs"), (tab) => {
  byId("bench").dataset.shown = tab.getAttribute("aria-controls").replace("pane-", "");
  byId("talk-log")?.scrollTo(0, byId("talk-log").scrollHeight);
  showAbout("tab-" + nameOf(tab));
});

/** Shows the code, or a tab by its name. Returns whether there is one. */
function open(name) {
  if (byId("result-tabs").contains(byId("tab-" + name))) {
    showPane("show-result");
    showBelow("tab-" + name);
  } else if (byId("show-" + name)?.matches("[role=tab]:not([hidden])")) showPane("show-" + name);
  else return false;
  return true;
}

/** The same, and moves the focus there. */
function enter(name) {
  if (!open(name)) return false;
  (name === "editor" ? files : byId("panel-" + name)).focus();
  return true;
}

const tabIn = ({ hash }) => hash.slice(1);
addEventListener("hashchange", () => open(tabIn(location)));
document.addEventListener("click", (event) => {
  const link = event.target.closest?.("#bench a[href*='#']");
  const isHere = [location.pathname, new URL(exercise.address, location).pathname].includes(link?.pathname);
  if (!isHere || !enter(tabIn(link))) return;
  event.preventDefault();
  // The clarifying questions come first in that tab, and may fill it.
  if (link.matches("[data-hints]")) byId("hints-title")?.parentElement.scrollIntoView({ block: "nearest" });
  if (link.matches("[data-hint]")) byId("next-hint")?.requestSubmit();
});
// If no known mistake matches, the debugger is the best way to find it.
document.addEventListener("onsite:refused", ({ target, detail }) => {
  if (target.id === "next-hint" && detail.status === 422 && byId("bench").dataset.steps === "on") document.querySelector("#result [data-step]")?.click();
});

// Code and drafts
const stating = byId("stated") ?? { value: "" };
const draftUrl = (id, part = "") => `/api/v1/drafts/${exercise.id}/${id}${part}${exercise.round ? `?round=${exercise.round}` : ""}`;
const drafts = makeDrafts({
  name: draftsName,
  languages,
  language,
  sourceBytesMax: exercise.sourceBytesMax,
  url: draftUrl,
  onText(id, words) {
    if (id !== language) return;
    showDraft();
    if (words) say(words);
  },
});
const files = makeFiles({
  exercise,
  language,
  text: drafts.of(language),
  keys: [{ key: "Mod-Enter", run: () => (run(), true), shift: () => (start("all"), true) }],
  onChange: save,
  onDelete: (text, words) => replace(text, stating.value, words),
});
byId("stated")?.addEventListener("change", save);

const searchAgain = byId("search-files") ? makeSearch({ files, open }) : () => {};

const checkSoon = makeChecks({
  exercise,
  language: () => language,
  files,
  // The marks of a compile error that has been fixed would only mislead.
  onClean: () => document.querySelector("#result .verdict-line .v-ce") && files.mark([]),
});

const stepping = makeStepping({ exercise, files, open }, (words) => (showTrouble(words), open("result")));

function save() {
  checkSoon();
  stepping.follow();
  showOutdated();
  drafts.save(language, files.text(), stating.value);
  searchAgain();
  redraw(REDRAW_MILLIS);
}

function showDraft() {
  stating.value = drafts.statedBy(language);
  files.follow(language, drafts.of(language));
  stepping.follow();
  showOutdated();
  searchAgain();
}

/** The server draws some tabs from the draft that it has, so this saves first. */
let redrawing = 0;
function redraw(millis) {
  clearTimeout(redrawing);
  if (document.querySelector(":not([hidden]) > [data-fresh=draft]")) redrawing = setTimeout(() => drafts.flush().then(refresh), millis);
}

// Whatever replaces code keeps the old code as an earlier version, and can be undone.
let undone = null;
let undoTimer = 0;
function put(text, stated) {
  drafts.step(language);
  stating.value = stated;
  files.replace(text);
}
function replace(text, stated, words) {
  undone = [files.text(), stating.value];
  put(text, stated);
  byId("undo-words").textContent = words;
  byId("undo-line").hidden = false;
  clearTimeout(undoTimer);
  undoTimer = setTimeout(() => (byId("undo-line").hidden = !byId("undo").matches(":focus")), UNDO_MILLIS);
  say(`${words} The Undo button is above the code.`);
}
byId("undo").addEventListener("click", () => {
  put(...undone);
  byId("undo-line").hidden = true;
  files.focus();
});
byId("reset").addEventListener("click", () => {
  const starter = files.starter(languages[language].starter);
  if (files.text() === starter) say("This is already the starting code");
  else replace(starter, "", exercise.tests ? "Back to the starting code. Your tests are still there." : "Back to the starting code.");
});
makeVersions({ drafts, editor: files, url: () => draftUrl(language, "/earlier"), replace });

// Runs
const { start, showButtons, resume, showTrouble, showOutdated, runs } = makeSubmitting({
  exercise,
  language: () => language,
  stated: () => stating.value,
  files,
  drafts,
  open,
  refresh,
});
const input = byId("input");
const run = () => start(input?.checkVisibility() ? "custom" : byId("run") ? "samples" : "all");

if (input) {
  const key = `input.${exercise.id}`;
  input.value = browserStore.get(key) ?? input.value;
  input.addEventListener("input", () => {
    browserStore.set(key, input.value);
    showTrouble("", "input-trouble");
  });
  byId("save-test")?.addEventListener("click", () => {
    const number = (files.all()[exercise.tests]?.match(/^===/gm)?.length ?? 0) + 1;
    open("editor");
    files.append(exercise.tests, `=== test ${number}\n${input.value.trimEnd()}\n--- expected\n`);
    say(`Added to ${exercise.tests}. Type the output that you expect.`);
  });
  document.addEventListener("click", (event) => {
    const example = event.target.closest?.("[data-take]");
    if (!example) return;
    input.value = byId(example.dataset.take).textContent;
    input.dispatchEvent(new Event("input"));
    open("input");
    input.focus();
  });
}

// Languages
function showLanguage() {
  for (const radio of document.getElementsByName("language")) radio.checked = radio.value === language;
  byId("missing").hidden = languages[language].available;
  byId("missing").firstElementChild.textContent = languages[language].label;
  byId("undo-line").hidden = true;
  showDraft();
  drafts.show(language);
  showButtons();
}
byId("languages").addEventListener("change", (event) => {
  language = event.target.value;
  keep("onsite.language", language);
  readdress((url) => url.searchParams.set("language", language));
  showLanguage();
  refresh();
});

// Keys outside the code
document.addEventListener("keydown", (event) => {
  if (event.defaultPrevented) return;
  const command = event.ctrlKey || event.metaKey;
  // By position, since French keyboards have other characters there. On a Mac, Option and a digit type one, such as #.
  const pane = { Digit1: "statement", Digit2: "editor", Digit3: "result" }[event.code];
  const goesToPane = onMac ? event.ctrlKey && !event.metaKey && !event.altKey : event.altKey && !command;
  if (command && event.key === "Enter") event.shiftKey ? start("all") : run();
  else if (goesToPane && pane) enter(pane);
  else return;
  event.preventDefault();
});

async function loadSubmission(id) {
  readdress((url) => ["load", "step"].forEach((name) => url.searchParams.delete(name)));
  try {
    const response = await fetch(`/api/v1/submissions/${encodeURIComponent(id)}`, { headers: { Accept: "application/json" } });
    const answer = await response.json();
    if (!response.ok) throw new Error(answer.detail);
    const text = files.join(answer.files);
    if (text !== files.text()) replace(text, answer.stated ?? "", "An earlier submission is in the editor now.");
    open("editor");
    if (asked.has("step")) stepping.recordFrom(id, asked.get("step"));
  } catch (error) {
    showTrouble(error.message);
    open("result");
  }
}

if (byId("session")) {
  joinRound({ isSaved: () => drafts.isSaved() && runs.isSent(), save: () => Promise.all([drafts.flush(), runs.whenSent()]) });
}

// What was there before
showLanguage();
open(tabIn(location));
tapped?.click();
colorAll();
if (language !== exercise.language) refresh();
if (asked.has("load")) loadSubmission(asked.get("load")).then(resume);
else if (asked.has("replay")) {
  readdress((url) => url.searchParams.delete("replay"));
  start("replay", asked.get("replay"));
} else resume();
