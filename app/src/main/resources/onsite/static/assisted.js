// An assisted round. Every move sends the code along, and they go to the server one after another.
import { say, tabs, takeParts } from "./page.js";
import { makeFiles } from "./files.js";
import { makeSearch } from "./search.js";
import { colorAll } from "./highlight.js";
import { showWaiting, tickClocks } from "./live.js";

const SAVE_AFTER = 2000;
const byId = (id) => document.getElementById(id);
const readState = () => JSON.parse(byId("state").textContent);

showWaiting();
if (byId("replay")) byId("replay").requestSubmit();
else openRoom(readState());

function openRoom(state) {
  colorAll();
  tickClocks();
  let version = state.version;
  let saved = state.text;
  let queue = Promise.resolve();
  let timer;
  let busy = false;
  let isRunQueued = false;

  const files = makeFiles({
    exercise: state,
    language: state.language,
    text: state.text,
    keys: [{ key: "Mod-Enter", run: () => (byId("run").click(), true) }],
    locked: (name) => state.frozen || state.locked.includes(name),
    onChange() {
      searchAgain();
      byId("tests-old")?.removeAttribute("hidden");
      byId("saved").textContent = "";
      clearTimeout(timer);
      timer = setTimeout(save, SAVE_AFTER);
    },
    onDelete(rest) {
      if (confirm(`Delete ${files.cursor().file}?`)) files.replace(rest);
    },
  });
  const showPart = tabs(document.querySelector(".phone-tabs"), (tab) => {
    byId("assisted").dataset.part = tab.id.replace("show-", "");
    byId("talk-log")?.scrollTo(0, byId("talk-log").scrollHeight);
    byId("lines")?.scrollTo(0, byId("lines").scrollHeight);
  });

  const searchAgain = makeSearch({
    files,
    open(name) {
      showPart(name === "editor" ? "show-code" : "show-task");
      byId("browse").open = true;
    },
  });

  function complain(words) {
    byId("trouble").textContent = words;
    byId("trouble").hidden = !words;
  }

  /** Resolves to the page after the move, or to null if it failed. */
  function send(move, fields = new URLSearchParams()) {
    return (queue = queue.then(async () => {
      const code = files.text();
      fields.set("code", code);
      fields.set("version", version);
      try {
        const response = await fetch(`${state.address}/${move}`, { method: "POST", body: fields, headers: { Accept: "text/html" } });
        const html = await response.text();
        const page = new DOMParser().parseFromString(html, "text/html");
        const next = page.getElementById("state") ? JSON.parse(page.getElementById("state").textContent).version : response.headers.get("Code-Version");
        if (next !== null) {
          version = Number(next);
          saved = code;
          byId("saved").textContent = "Saved";
        }
        complain(response.ok ? "" : (page.querySelector("main .lead")?.textContent ?? `Onsite returned status ${response.status}. Try again.`));
        if (!response.ok) return null;
        if (move === "apply" || move === "undo") follow(html, code);
        return html;
      } catch {
        complain("Onsite isn't responding. Your code is still here, so try again when it's back.");
        return null;
      }
    }));
  }

  /** Shows the code after a proposal, at the first line that changed. */
  function follow(html, before) {
    const old = { ...files.all() };
    takeParts(html, ["state"]);
    saved = readState().text;
    if (saved === before) return;
    files.follow(state.language, saved);
    const file = Object.keys(files.all()).find((name) => files.all()[name] !== old[name]);
    if (!file) return;
    const lines = (old[file] ?? "").split("\n");
    files.goTo({ file, line: 1 + files.all()[file].split("\n").findIndex((line, i) => line !== lines[i]), column: 1 });
  }

  async function save() {
    if (files.text() !== saved) await send("save");
  }
  if (byId("session")) import("./room/room.js").then(({ joinSession }) => joinSession(save));

  function showResults() {
    const places = [...document.querySelectorAll("#tests [data-file]")];
    files.mark(places.map(({ dataset, textContent }) => ({ language: state.language, file: dataset.file, line: Number(dataset.line), column: Number(dataset.column), severity: "error", text: textContent })));
    byId("lines")?.scrollTo(0, byId("lines").scrollHeight);
  }

  document.addEventListener("submit", async (event) => {
    const { target: form, submitter: button } = event;
    const move = button?.dataset.move ?? form.dataset.move;
    if (!move || button?.formMethod === "dialog") return;
    event.preventDefault();
    if (busy && move === "test") {
      isRunQueued = true;
      return say("Your tests will run next");
    }
    if (busy) return complain("Wait for the last request to finish.");
    const fields = new URLSearchParams(new FormData(form, button));
    if (move === "ask") {
      fields.set("file", files.cursor().file);
      fields.set("cursor", files.cursor().line);
      if (byId("use-model")?.checked) fields.set("model", "yes");
    }
    const label = [...button.childNodes];
    const blamed = document.querySelector("#change :checked")?.value;
    const offer = byId("decide")?.elements.offer.value;
    if (button.dataset.busy) button.textContent = button.dataset.busy;
    busy = true;
    byId("assisted").ariaBusy = "true";
    byId("editor").inert = move === "apply" || move === "undo"; // The reply replaces the code.
    form.closest("dialog")?.close();
    const code = files.text();
    const html = await send(move, fields);
    busy = false;
    byId("editor").inert = false;
    button.replaceChildren(...label);
    if (html !== null && (move === "next" || move === "stop")) return location.reload();
    if (html !== null) showMove(move, html, form);
    const again = offer === byId("decide")?.elements.offer.value && [...document.querySelectorAll("#change input")].find((each) => each.value === blamed);
    if (again) again.checked = true;
    byId("assisted").ariaBusy = null;
    const isEdited = files.text() !== code;
    if (isEdited) byId("tests-old")?.removeAttribute("hidden");
    const runsNext = isRunQueued && (isEdited || move !== "test"); // a double click runs them once
    isRunQueued = false;
    if (runsNext) byId("run").click();
  });

  function showMove(move, html, form) {
    takeParts(html, ["tests", "change", "lines", ...(move === "allow" ? ["own-model"] : [])]);
    if (move === "allow") byId("use-model").checked = true;
    if (move === "ask") form.reset();
    if (move === "test") {
      showPart("show-task");
      byId("tests").scrollIntoView({ block: "nearest" });
    }
    showResults();
    if (document.activeElement === document.body) (byId("lines") ?? byId("run")).focus();
    say((move === "test" ? byId("tests-title") : byId("lines").lastElementChild).textContent);
  }

  // A click anywhere on a line of the proposal blames it, and another one takes that back.
  byId("code").addEventListener("click", ({ target }) => {
    const choice = target.closest("#change tr")?.querySelector("input");
    if (choice && choice !== target && getSelection().isCollapsed) choice.checked = !choice.checked;
  });
  byId("own-tests").addEventListener("click", () => {
    const lines = (files.all()[state.tests] ?? "").split("\n");
    files.goTo({ file: state.tests, line: 1 + lines.findIndex((line) => line.includes("Your tests go here")), column: Infinity });
  });
  byId("go-on")?.addEventListener("click", () => byId("going-on").showModal());
  document.addEventListener("visibilitychange", save);
  addEventListener("beforeunload", (event) => {
    if (files.text() === saved) return;
    save();
    event.preventDefault();
  });
  showResults();
  // The hidden tests can run while people think about the questions.
  if (state.frozen) fetch(`${state.address}/replay`, { method: "POST", redirect: "manual" }).catch(() => {});
}
