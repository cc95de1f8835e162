// A round: clocks, notes that save themselves, the editor once it is open, and runs.
import { fetchPage, say, tabs, takeParts } from "./page.js";
import { tickClocks } from "./live.js";
import { makeOwnTests } from "./room/own-tests.js";
import { draftField } from "./drafts/page-draft.js";
import { makeRunQueue, markOutdated } from "./editor/run-queue.js";
import { guardEnding, look } from "./room/room.js";
import { beforeEachMessage, showLatest } from "./room/talk.js";

const byId = (id) => document.getElementById(id);
const session = byId("session");
const address = `/interview/session/${session.dataset.id}`;

tickClocks();

const texts = [];
guardEnding(texts);

// An assessment ends with its clock. A timer alone would be late after the computer slept.
const finish = byId("finish");
if (finish) {
  const { seconds, most } = document.querySelector("#session-head .clock").dataset;
  const deadline = Date.now() + 1000 * (most - seconds);
  const ticking = setInterval(async () => {
    if (Date.now() < deadline) return;
    clearInterval(ticking);
    await Promise.allSettled(texts.map((text) => text.save()));
    finish.submit();
  }, 250);
}

// A phone shows one part of a coding round at a time.
const phoneTabs = document.querySelector(".phone-tabs");
const showTab = phoneTabs && tabs(phoneTabs, (tab) => {
  session.dataset.shown = tab.id.slice("show-".length);
  showLatest();
});
showTab?.(byId("session-head").dataset.coding ? "show-code" : "show-problem");

// Notes, and answers that aren't sent yet.
if (byId("notes")) {
  // Saved text counts as part of the answer, which an introduction isn't.
  const isGraded = () => !byId("notes-help").dataset.ungraded;
  const draft = draftField(byId("notes"), { saves: isGraded });
  texts.push(draft);
  beforeEachMessage(draft.save);
  document.addEventListener("submit", (event) => event.target.matches("#notes-form[data-talk]") && byId("notes").focus());
  // An answer stays in the draft until it has arrived. Then the box has what was typed meanwhile, or got the answer back.
  session.addEventListener("onsite:sent", () => isGraded() && draft.write(byId("notes").value));
}

// The editor
if (byId("code")) await startEditor(JSON.parse(byId("code").textContent));

async function startEditor(problem) {
  const ownTests = makeOwnTests();
  const [{ makeEditor }, { addEvidence, follow }, { makeDrafts }, { makeVersions }, { indentStarters }] = await Promise.all(
    ["./editor.js", "./judging.js", "./drafts.js", "./versions.js", "./editor/preferences.js"].map((script) => import(script)),
  );
  const nonce = document.querySelector("meta[name=csp-nonce]").content;
  indentStarters(problem.languages);
  let language = problem.language;
  const runs = makeRunQueue(watch);
  let judged = problem.submitted ?? null; // the code of the result that's shown
  const showOutdated = () => markOutdated(judged !== null && judged !== drafts.of(language));

  const codeUrl = (id, part = "") => `${address}/code${part}?item=${problem.item}&language=${id}`;
  const drafts = makeDrafts({
    name: `${session.dataset.id}.${problem.item}`,
    languages: problem.languages,
    language,
    sourceBytesMax: problem.sourceBytesMax,
    url: codeUrl,
    fields: (id) => ({ item: problem.item, language: id }),
    onText: (id, words) => {
      if (id !== language) return;
      editor.follow(drafts.of(id));
      showOutdated();
      if (words) say(words);
    },
  });

  language = drafts.unsaved() ?? language;
  drafts.show(language);
  for (const radio of document.getElementsByName("language")) radio.checked = radio.value === language;

  const editor = makeEditor({
    host: byId("editor"),
    nonce,
    language,
    text: drafts.of(language),
    interview: true,
    keys: [{ key: "Mod-Enter", run: () => (start("run"), true), shift: () => (start("submit"), true) }],
    onChange: (text) => {
      const detail = { before: drafts.of(language), text, starter: problem.languages[language].starter };
      document.dispatchEvent(new CustomEvent("onsite:code", { detail })); // for a recording
      drafts.save(language, text);
      showOutdated();
    },
  });
  makeVersions({
    drafts,
    editor,
    url: () => codeUrl(language, "/earlier"),
    replace(text, _, words) {
      drafts.step(language);
      editor.replace(text);
      say(words);
    },
  });

  byId("languages").addEventListener("change", (event) => {
    if (event.target.name !== "language") return;
    language = event.target.value;
    editor.speak(language, drafts.of(language));
    showOutdated();
    drafts.show(language);
  });

  texts.push({ isSaved: drafts.isSaved, save: drafts.flush }, { isSaved: runs.isSent, save: runs.whenSent }, ownTests);
  beforeEachMessage(drafts.flush);

  const words = (text) => (byId("progress-words").textContent = text);
  const trouble = (text, broken = true) => {
    byId("trouble").classList.toggle("bad", broken);
    byId("trouble").hidden = !text;
    byId("trouble").textContent = text;
  };
  const showBusy = () => byId("run").setAttribute("aria-disabled", String(runs.isBusy()));

  function watch(run) {
    return follow(run.id, {
      // An assessment counts its tests in groups.
      onStep: (step) => words(problem.assessed && /^(Running|Accepted)/.test(step) ? "Running" : step),
      onVerdict: async () => {
        try {
          const html = await fetchPage(location.pathname);
          if (!runs.finish(run)) return;
          takeParts(html, ["runs", "session-head", "talk-log", "clarify"]);
          judged = run.text;
          showOutdated();
          say(document.querySelector("#runs .verdict-line .verdict")?.textContent.trim() ?? "Judged");
          words("");
        } catch (error) {
          runs.finish(run);
          trouble(error.message);
        } finally {
          showBusy();
        }
      },
      onExplained: () => addEvidence(run.id, location.pathname).then(() => look(), (error) => trouble(error.message)),
      onLoss: (name, why) => {
        if (name === "noWorker") words(why);
        else words(name === "lost" ? "Connection lost. Reload the page to check again." : "Onsite can't finish this now. Your submission will get its verdict later.");
        runs.finish(run);
        showBusy();
      },
    });
  }

  /** Resolves to the run's id. */
  async function post(what, code) {
    await Promise.all([drafts.flush(), ownTests.save()]);
    const response = await fetch(`${address}/${what}`, {
      method: "POST",
      headers: { "Content-Type": "application/json", Accept: "application/json" },
      body: JSON.stringify(code),
    });
    const answer = await response.json().catch(() => ({}));
    if (!response.ok) throw new Error(answer.detail ?? `Onsite returned status ${response.status}.`);
    return answer.id;
  }

  async function start(what) {
    if (what === "run" && "traces" in byId("run").dataset) {
      showTab("show-result");
      byId("tests").open = true;
      return byId("test-input").focus();
    }
    const code = { item: problem.item, language, source: editor.text() };
    if (runs.isBusy() && what === "run") return say("Wait for the last run to finish");
    if (runs.isPending({ what, code })) return say("This code is already submitted");
    trouble("");
    showTab("show-result");
    words("Sending");
    try {
      drafts.step(language);
      const sending = runs.send({ what, code }, code.source, () => post(what, code));
      showBusy();
      await sending;
    } catch (error) {
      showBusy();
      words("");
      trouble(error instanceof TypeError ? "Onsite isn't responding. Is it still running?" : error.message, error instanceof TypeError);
    }
  }

  byId("run").addEventListener("click", () => start("run"));
  byId("submit").addEventListener("click", () => start("submit"));
  byId("runs").parentElement.addEventListener("click", (event) => {
    const at = event.target.closest("[data-line]");
    if (at) editor.goTo(Number(at.dataset.line), Number(at.dataset.column));
  });
  const before = document.querySelector("#runs .result");
  if (before?.dataset.pending) runs.resume({ id: before.dataset.id, text: judged });
  showBusy();
  showOutdated();
}
