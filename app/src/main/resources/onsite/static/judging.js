// Submits code, and follows the judging through server-sent events.
import { fetchPage, say, takeParts } from "./page.js";

/** Sends the code: a text, or several files by name. Returns the id of the run, or fails with a sentence. */
export async function handIn({ slug, language, source, files, stated, inputs, scope, replay }) {
  const body = { problem: slug, language, source, files };
  if (inputs !== undefined) body.inputs = inputs;
  if (stated && scope === "all") body.complexity = stated;
  const path = { all: "submissions", replay: `submissions/${encodeURIComponent(replay)}/replays` }[scope] ?? "runs";
  let response;
  try {
    response = await fetch(`/api/v1/${path}?wait=false`, {
      method: "POST",
      headers: { "Content-Type": "application/json", Accept: "application/json" },
      body: JSON.stringify(body),
    });
  } catch (error) {
    throw new Error("Onsite isn't responding. Is it still running? Your code is safe in this browser.", { cause: error });
  }
  const answer = await response.json().catch(() => ({}));
  // A page that was shown right after the start may not have asked yet.
  if (answer.title === "No sandbox") takeParts(await fetchPage("/problems"), ["sandbox"]);
  if (!response.ok) throw new Error(answer.detail ?? `Onsite returned status ${response.status}.`);
  return answer.id;
}

const NO_WORKER = "No worker is available to judge your code, so it's saved until one starts. Tell whoever runs this server";

const FOLLOW_UPS = "Checking for follow-ups…";

const steps = {
  queued: ({ ahead, noWorker }) => {
    if (noWorker) return NO_WORKER;
    return ahead > 0 ? `Waiting: ${ahead} ahead` : "Waiting for a free core";
  },
  compiling: () => "Compiling",
  running: ({ done, total }) => (total > 0 ? `Running: ${done} of ${total} tests` : "Running"),
  remeasuring: () => "Over the time limit. Measuring again in case this computer is busy",
};

const RETRIES_MAX = 20;

const losses = {
  postponed: "Onsite can't finish this run now. If it was a submission, it will get its verdict later. If not, run it again.",
  noWorker: `${NO_WORKER}, and reload this page later.`,
  lost: "Connection lost. Submissions are saved: reload the page to check again.",
};

/**
 * Follows one run. It calls `onStep(words, share)` for each step and `onVerdict()` as soon as the verdict
 * is known, perhaps with its explanation. If the explanation comes later, it calls `onExplained()`. If
 * there will be no verdict, it calls `onLoss(name, words)` with `postponed`, `noWorker` or `lost`, and a sentence.
 * Before that, `onAccepted()` says that the code has passed, while its follow-ups are still running.
 *
 * @returns a function that stops following
 */
export function follow(id, { onStep, onVerdict, onExplained, onLoss, onAccepted = () => onStep(`Accepted. ${FOLLOW_UPS}`, 1) }) {
  let events;
  let retry;
  let failures = 0;
  let shown = null;
  const stop = () => {
    clearTimeout(retry);
    events.close();
  };
  const lose = (name) => {
    stop();
    onLoss(name, losses[name]);
  };
  function connect() {
    events = new EventSource(`/api/v1/submissions/${id}/events`);
    for (const [name, words] of Object.entries(steps)) {
      events.addEventListener(name, (event) => {
        failures = 0;
        const data = JSON.parse(event.data);
        if (!shown) onStep(words(data), name === "running" && data.total > 0 ? data.done / data.total : 0);
      });
    }
    events.addEventListener("accepted", () => {
      failures = 0;
      if (!shown) onAccepted();
    });
    events.addEventListener("explaining", () => {
      failures = 0;
      shown ??= onVerdict();
    });
    events.addEventListener("verdict", async () => {
      stop();
      if (shown) {
        await shown;
        onExplained();
      } else onVerdict();
    });
    events.addEventListener("postponed", (event) => lose(JSON.parse(event.data).noWorker ? "noWorker" : "postponed"));
    events.addEventListener("error", () => {
      // Browsers don't reconnect after a 502 or 503, which a group's servers send while one of them restarts.
      stop();
      dispatchEvent(new Event("onsite:disconnected"));
      failures += 1;
      if (failures > RETRIES_MAX) return lose("lost");
      if (!shown) onStep("Connection lost. Reconnecting…", 0);
      retry = setTimeout(connect, 1000);
    });
  }
  connect();
  return stop;
}

/**
 * A wait that can be felt is counted, and explained when nothing runs yet.
 *
 * @param why a sentence that explains a long preparation
 */
export function makeProgress(why) {
  const byId = (id) => document.getElementById(id);
  let words = "";
  let began = 0;
  let ticking = 0;
  function tell() {
    const seconds = Math.floor((Date.now() - began) / 1000);
    const isPreparing = seconds >= 3 && /^(Sending|Waiting|Compiling)/.test(words);
    byId("progress-words").textContent = words + (seconds >= 2 ? ` (${seconds} s)` : "") + (isPreparing ? `. ${why}` : "");
  }
  function showOnly(shown) {
    for (const id of ["progress", "passed", "result"]) byId(id).hidden = id !== shown;
  }
  function stopAt(shown) {
    clearInterval(ticking);
    ticking = 0;
    showOnly(shown);
  }
  return {
    show(step, share) {
      showOnly("progress");
      words = step;
      if (!ticking) {
        began = Date.now();
        ticking = setInterval(tell, 500);
      }
      tell();
      byId("progress-fill").value = share;
    },
    accepted() {
      byId("passed-verdict").textContent = "Accepted";
      byId("passed-words").textContent = FOLLOW_UPS;
      stopAt("passed");
      say("Accepted");
    },
    end: () => stopAt("result"),
  };
}

/** Replaces parts that include the evidence. The evidence never shrinks, so that nothing below it moves. */
export function takeEvidence(html, parts) {
  const height = document.getElementById("evidence").offsetHeight;
  takeParts(html, parts);
  document.getElementById("evidence").style.minHeight = `${height}px`;
}

const SPOKEN_VALUE_MAX = 200;
const inResult = (selector) => document.querySelector(`#result ${selector}`);
const textOf = (element) => element?.textContent.trim() ?? "";
const sentence = (text) => (!text || /[.?!…]”?$/.test(text) ? text : `${text}.`);

/** The first compiler error with its line, or else the first failure with its input and answers. */
function failure() {
  const message = inResult(".messages li:has([data-severity=error])") ?? inResult(".messages li");
  if (message) return [[...message.children].map(textOf).join(": ")];
  const values = inResult(":is(.evidence > section, .cases > [open]) .values")?.querySelectorAll("pre") ?? [];
  const spoken = (text) => (text.length > SPOKEN_VALUE_MAX ? `${text.slice(0, SPOKEN_VALUE_MAX)}…` : text || "nothing");
  return [
    textOf(inResult(".evidence > .say")),
    textOf(inResult(".evidence > section > h2")),
    ...[...values].map((value) => `${value.ariaLabel}: ${spoken(textOf(value))}`),
  ];
}

/** The verdict, and then the next step or the first thing that went wrong. */
function sentences() {
  const next = textOf(inResult(".next .title"));
  const news = next ? [`Up next: ${next}`] : failure();
  return [textOf(inResult(".verdict-line .verdict")), textOf(inResult(".gist")), textOf(inResult("#outdated")), ...news].filter(Boolean).map(sentence);
}

let announced = [];

/** Tells a screen reader the result. */
export function announce() {
  announced = sentences();
  say(announced.join(" "));
}

/** Adds the explanation below a verdict, unless the page shows another run by now. Returns whether it did. */
export async function addEvidence(id, address, alsoTake = []) {
  const html = await fetchPage(address);
  const result = document.getElementById("result");
  if (result?.dataset.id !== id) return false;
  // A link or button that is replaced would send the focus back to the top of the page.
  const hadFocus = result.contains(document.activeElement);
  const wasOnNextStep = document.activeElement.closest(".next");
  takeEvidence(html, ["evidence", "verdict-line", ...alsoTake]);
  if (!inResult("#evidence[aria-busy]")) delete result.dataset.pending;
  if (hadFocus) result.querySelector(wasOnNextStep ? ".next :is(a, button)" : "a, button")?.focus();
  const news = sentences().filter((each) => !announced.includes(each));
  if (news.length) say(news.join(" "));
  return true;
}
