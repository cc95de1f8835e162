// Run and Submit: sends the code, follows the judging, shows and announces the result, marks lines.
import { fetchPage, say, takeParts } from "./page.js";
import { addEvidence, announce, follow, handIn, makeProgress } from "./judging.js";
import { makeRunQueue, markOutdated } from "./editor/run-queue.js";

const byId = (id) => document.getElementById(id);
const resultUrl = (id) => `/submissions/${id}/result`;
const placeOf = ({ dataset }) => ({ file: dataset.file, line: Number(dataset.line), column: Number(dataset.column) });

/**
 * @param language returns the language in the editor
 * @param stated returns the time complexity that the candidate states, or ""
 * @param open shows the code or a tab, by its name
 * @param refresh updates what a submission changes elsewhere on the page
 */
export function makeSubmitting({ exercise, language, stated, files, drafts, open, refresh }) {
  const progress = makeProgress("The first run takes longer, because Onsite has to prepare the tests.");
  const runs = makeRunQueue(watch);
  let judged = null; // the code of the result that's shown
  const showOutdated = () => markOutdated(judged !== null && judged !== files.text());

  function showButtons() {
    if (!runs.isBusy()) progress.end();
    for (const button of document.querySelectorAll("[data-starts]")) {
      const mustWait = runs.isBusy() && button.id !== "submit";
      button.setAttribute("aria-disabled", String(mustWait || !exercise.languages[language()].available));
    }
  }

  function showTrouble(words, where = "trouble") {
    byId(where).hidden = !words;
    byId(where).textContent = words;
    if (where === "input-trouble") byId("input").ariaInvalid = words ? "true" : null;
  }

  function fail(error, where) {
    showButtons();
    showTrouble(error.message, where);
  }

  function markLines() {
    const result = byId("result");
    files.mark(
      [...result.querySelectorAll("[data-line]")].map((at) => ({
        ...placeOf(at),
        language: result.dataset.language,
        severity: at.dataset.severity,
        text: at.dataset.text ?? at.parentElement.querySelector("pre").textContent,
      })),
    );
  }

  /** The result that the page opened with must not be mistaken for the result of other code, or of today's repeat. */
  function showEarlier() {
    const result = byId("result");
    const isSame = files.join(exercise.submitted) === files.text();
    const isRepeat = exercise.submittedBeforeToday && result.querySelector(".verdict-line .v-ac");
    if (isRepeat || (!isSame && files.text() === exercise.languages[language()].starter)) {
      result.replaceWith(byId("no-result").content);
      judged = null;
    } else if (isSame) markLines();
    else result.querySelector(".next")?.remove();
  }

  async function showVerdict(run) {
    const html = await fetchPage(resultUrl(run.id));
    if (!runs.finish(run)) return;
    takeParts(html, ["result"]);
    judged = run.text;
    showButtons();
    showOutdated();
    if (!byId("outdated")) markLines();
    byId("panel-result").parentElement.scrollTop = 0;
    // After a success, Tab leads to the next step. Somebody who went on typing stays in the code.
    if (judged === files.text()) {
      files.showMarks();
      const isWon = document.querySelector("#result[data-scope=all] .verdict-line .v-ac");
      if (isWon && document.activeElement.matches("body, .cm-content, #submit, #stated")) {
        byId("panel-result").focus({ preventScroll: true });
      }
    }
    announce();
    if (byId("result").dataset.scope === "all") await refresh();
  }

  async function showExplanation(id) {
    const isAdded = await addEvidence(id, resultUrl(id)).catch((error) => showTrouble(error.message));
    if (!isAdded) return;
    if (!runs.isBusy() && judged === files.text()) markLines();
    await refresh();
  }

  function watch(run) {
    const giveUp = (error) => runs.finish(run) && fail(error);
    return follow(run.id, {
      onStep: (words, share) => progress.show(words.replace("tests", exercise.counted), share),
      onAccepted: progress.accepted,
      onVerdict: () => showVerdict(run).catch(giveUp),
      onExplained: () => showExplanation(run.id),
      onLoss: (_, words) => {
        runs.finish(run);
        fail(new Error(words));
      },
    });
  }

  /**
   * @param scope `all`, `samples`, `custom` for the candidate's own input, or `replay` for the story of an earlier run
   * @param replay the id of that run
   */
  async function start(scope, replay) {
    const { available, label } = exercise.languages[language()];
    if (runs.isBusy() && scope !== "all") return say("Wait for the last run to finish");
    if (!available) return say(`${label} isn't installed on this computer`);
    const custom = scope === "custom";
    const inputs = custom ? byId("input").value : undefined;
    const request = structuredClone({ slug: exercise.id, language: language(), ...files.body(), stated: stated(), inputs, scope, replay });
    if (runs.isPending(request)) return say("This code is already submitted");
    const showResult = () => {
      const focused = document.activeElement;
      open("result");
      if (!focused.checkVisibility()) byId("panel-result").focus();
    };
    showTrouble("");
    if (custom) showTrouble("", "input-trouble");
    else showResult();
    files.mark([]);
    progress.show("Sending", 0);
    say(scope === "all" ? "Submitted" : "Running");
    try {
      if (scope === "all") drafts.step(language());
      const sending = runs.send(request, files.text(), () => handIn(request));
      showButtons();
      await sending;
      if (custom) showResult();
    } catch (error) {
      fail(error, custom ? "input-trouble" : "trouble");
    }
  }

  byId("submit").addEventListener("click", () => start("all"));
  byId("run")?.addEventListener("click", () => start("samples"));
  byId("input-form")?.addEventListener("submit", (event) => {
    event.preventDefault();
    start("custom");
  });
  byId("panel-result").addEventListener("click", (event) => {
    const story = event.target.closest("[data-replay]");
    if (story) {
      event.preventDefault();
      byId("panel-result").focus();
      start("replay", story.dataset.replay);
    }
    const at = event.target.closest("[data-line]");
    if (!at) return;
    open("editor");
    files.goTo(placeOf(at));
  });

  return {
    start,
    showButtons,
    showTrouble,
    showOutdated,
    runs,
    /** Goes on with the run that the page opened with. */
    resume() {
      const { id, pending } = byId("result").dataset;
      judged = exercise.submitted ? files.join(exercise.submitted) : null;
      if (pending === "verdict") {
        runs.resume({ id, text: judged });
        showButtons();
        progress.show("Judging", 0);
      } else if (pending) {
        const explain = () => showExplanation(id);
        follow(id, { onStep() {}, onVerdict: explain, onExplained: explain, onLoss: (_, words) => showTrouble(words) });
      } else if (exercise.submitted) showEarlier();
      showOutdated();
    },
  };
}
