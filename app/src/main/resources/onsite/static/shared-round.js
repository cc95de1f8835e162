// Every page of a round with a friend: keeps up with the round over one line, and opens its shared texts.
import { EditorView, keymap, placeholder } from "@codemirror/view";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { makeEditor } from "./editor.js";
import { openLine, tickClocks } from "./live.js";
import { browserStore, fetchPage, say, tabs, takeParts } from "./page.js";
import { markOutdated } from "./editor/run-queue.js";
import { openSharedBoard } from "./whiteboard/shared-board.js";
import { typeTogether, unsent } from "./together.js";

const PATIENCE = 10_000;
const byId = (id) => document.getElementById(id);
const seat = () => byId("seat").dataset;
const { address, other, side, phase } = seat();
const nonce = document.querySelector("meta[name=csp-nonce]").content;

tickClocks();

let refusal = ""; // stays until a reload

function trouble(text) {
  byId("trouble").textContent = refusal || text;
  byId("trouble").hidden = !byId("trouble").textContent;
}

// The parts that follow the round. Only those that changed are replaced, so that open folds stay open.
const last = new Map([...document.querySelectorAll("[data-follows]")].map((part) => [part.id, part.outerHTML]));
let leaving = false;

function reload() {
  if (!leaving) location.reload();
  leaving = true;
}

function take(html) {
  const page = new DOMParser().parseFromString(html, "text/html");
  if (page.getElementById("seat")?.dataset.phase !== phase) return reload();
  const changed = [...page.querySelectorAll("[data-follows]")].filter((part) => last.get(part.id) !== part.outerHTML);
  for (const part of changed) last.set(part.id, part.outerHTML);
  const ids = changed.map((part) => part.id);
  const focused = document.activeElement?.id;
  takeParts(html, ids);
  if (focused && document.activeElement === document.body) byId(focused)?.focus({ preventScroll: true });
  if (ids.includes("talk-log")) {
    showLatest();
    say(document.querySelector("#talk-log .latest")?.innerText ?? "");
  }
  if (ids.includes("runs")) say(document.querySelector("#runs .verdict")?.textContent ?? "");
  showText();
  submitIfQueued();
}

// The server takes one run at a time, so a submission waits here for the last one's verdict.
let isSubmitQueued = false;
let submitted = null;
const currentCode = () => texts.get(seat().language)?.editor.text();
const isRunning = () => Boolean(byId("running").dataset.busy || byId("runs").dataset.pending);
const showOutdated = () => markOutdated(byId("runs")?.dataset.code !== currentCode());

function submitIfQueued() {
  if (!byId("running") || isRunning()) return;
  submitted = null;
  if (!isSubmitQueued) return;
  isSubmitQueued = false;
  byId("queued").textContent = "";
  byId("submit").click();
}

let looking = false;
let again = false;
async function look() {
  again = looking;
  if (looking) return;
  looking = true;
  try {
    const response = await fetch(address, { headers: { Accept: "text/html" }, signal: AbortSignal.timeout(PATIENCE) });
    if (response.status < 500) take(await response.text());
  } catch {
    // The server's next beat shows that the page is behind.
  } finally {
    looking = false;
    if (again) look();
  }
}

const post = (path, fields) => fetchPage(path, { method: "POST", body: new URLSearchParams(fields) });

async function act(path, fields) {
  trouble("");
  try {
    take(await post(path, fields));
  } catch (error) {
    trouble(error.message);
  }
}

// These forms never leave the page, so they can fail without a connection and cost nothing.
document.addEventListener("submit", async (event) => {
  const form = event.target;
  if (!form.matches("[data-acts]")) return;
  event.preventDefault();
  const isSubmit = event.submitter?.id === "submit";
  if (isSubmit && isRunning()) {
    if (submitted === currentCode()) return; // a double click
    isSubmitQueued = true;
    byId("queued").textContent = "All tests will run next.";
    return;
  }
  if (form.dataset.busy) return;
  const fields = new FormData(form, event.submitter);
  form.closest("dialog")?.close();
  if (form.id === "running") {
    showTab?.("show-result");
    fields.set("language", seat().language);
    submitted = isSubmit ? currentCode() : null;
  }
  form.dataset.busy = "true";
  if (connected) await board?.save();
  if (await allSent()) await act(form.getAttribute("action"), fields);
  else trouble("There's no connection. Try again when it's back.");
  delete form.dataset.busy;
  submitIfQueued();
});
document.addEventListener("click", (event) => {
  if (event.target.closest("#end")) byId("ending").showModal();
  const at = event.target.closest("#runs [data-line]");
  if (at) texts.get(seat().language).editor.goTo(Number(at.dataset.line), Number(at.dataset.column));
  const input = event.target.closest("#runs [data-take]");
  if (input) {
    byId("own-input").value = byId(input.dataset.take).textContent;
    byId("own-input").closest("details").open = true;
  }
});

const showLatest = () => byId("talk-log")?.scrollTo(0, byId("talk-log").scrollHeight);
showLatest();

// A phone shows one part at a time.
const phoneTabs = document.querySelector(".phone-tabs");
const showTab = phoneTabs && tabs(phoneTabs, (tab) => (byId("panes").dataset.shown = tab.id.slice("show-".length)));
showTab?.("show-problem");

// The shared texts
const texts = new Map();
let board = null;
const settled = () => [...texts.values()].every((text) => text.settled());
let connected = false;
let waiting = [];

/** Whether the server has everything that was typed, as soon as that's clear. */
const allSent = () => (settled() || !connected || refusal ? settled() : new Promise((answer) => waiting.push(answer)));

function answerWaiting() {
  if (connected && !settled()) return;
  for (const answer of waiting) answer(settled());
  waiting = [];
}

function open(name) {
  const host = document.createElement("div");
  host.className = "editor-host";
  const editor = name === "notes" ? makeNotes(host) : makeEditor({
    host,
    nonce,
    language: name === "drawing" ? "text" : name,
    text: "",
    interview: true,
    shared: true,
    keys: [{ key: "Mod-Enter", run: () => (byId("run")?.click(), true), shift: () => (byId("submit")?.click(), true) }],
    onChange: () => (name === "drawing" ? board?.drawSoon() : showOutdated()),
  });
  const text = typeTogether(editor.view, {
    key: `${address}/${name}`,
    other,
    side,
    send: (message) => send({ text: name, ...message }),
    onTooLong: (most) => trouble(`A shared text can have up to ${most.toLocaleString("en-US")} characters.`),
  });
  texts.set(name, { ...text, host, editor });
  text.catchUp();
  return texts.get(name);
}

function makeNotes(parent) {
  const extensions = [
    history(),
    keymap.of([...defaultKeymap, ...historyKeymap]),
    placeholder("What went well, and what didn't"),
    EditorView.lineWrapping,
    EditorView.cspNonce.of(nonce),
    EditorView.contentAttributes.of({ tabindex: "0", "aria-label": "Your notes", spellcheck: "true" }),
  ];
  return { view: new EditorView({ parent, extensions }) };
}

function mount(name, place) {
  const { host } = texts.get(name) ?? open(name);
  if (host.parentElement !== place) place.replaceChildren(host);
}

/** Both see the same language. Each language keeps its own text. */
function showText() {
  if (!byId("editor")) return;
  mount(seat().language, byId("editor"));
  showOutdated();
  for (const radio of document.getElementsByName("language")) radio.checked = radio.value === seat().language;
}
byId("languages")?.addEventListener("change", (event) => act(`${address}/language`, { language: event.target.value }).then(showText));

addEventListener("beforeunload", (event) => !leaving && (!settled() || board?.isSending()) && event.preventDefault());

// The line
function presence(there) {
  const line = byId("presence");
  if (!line) return;
  line.dataset.there = connected ? String(there) : "lost";
  line.textContent = !connected ? "Reconnecting. What you type is safe." : other ? `${other} is ${there ? "here" : "away"}` : "Your friend isn't here yet";
}

const send = openLine(`${address}/live`, {
  patience: PATIENCE,
  onOpen() {
    connected = true;
    for (const text of texts.values()) text.catchUp();
    board?.drawSoon();
  },
  onLost() {
    connected = false;
    presence(false);
    answerWaiting();
    look(); // the link may have been withdrawn
  },
  onMessage(message) {
    if (message.type === "alive") {
      send();
      if (message.stamp !== seat().stamp) look();
    } else if (message.type === "presence") presence(message.there);
    else if (message.type === "refused") {
      refusal = `${message.why} Copy what you typed, and reload the page.`;
      trouble("");
      for (const text of texts.values()) text.giveUp();
    } else {
      texts.get(message.text)?.take(message);
      answerWaiting();
      if (phase === "over" && settled()) look();
    }
  },
});

showText();
if (byId("picture")) board = openSharedBoard(address, texts.get("drawing").editor);
if (byId("own-notes")) mount("notes", byId("own-notes"));
// What a reload left unsent goes out, even if its text isn't shown, or the round has ended meanwhile.
const languages = ["java", "python", "go", "cpp", "javascript", "typescript"];
for (const name of [...languages, "drawing", "notes"]) if (!texts.has(name) && unsent(`${address}/${name}`)) open(name);
