// What every room of a mock round does: it saves the work before each message, and asks before the end.
import { takeParts } from "../page.js";
import { byId, parsePage } from "../shared/dom.js";
import { fetchPage } from "../shared/requests.js";
import { saveBeforeLeaving } from "./leaving.js";
import { beforeEachMessage } from "./talk.js";

/** @typedef {{isSaved: () => boolean, save: () => Promise<unknown>}} SavedText */

/** @param {SavedText[]} texts saved before the question */
function askBeforeEnding(texts) {
  document.addEventListener("submit", async (event) => {
    const { ask } = /** @type {HTMLElement} */ (event.target).dataset;
    if (!ask) return;
    event.preventDefault();
    // What the dialog says depends on the time, and on the latest code.
    await Promise.allSettled(texts.filter((text) => !text.isSaved()).map((text) => text.save()));
    await fetchPage(location.pathname).then((html) => takeParts(html, ["ending-limit"]), () => {});
    document.getElementById("ending-unsaved")?.setAttribute("hidden", "");
    /** @type {HTMLDialogElement} */ (byId(ask)).showModal();
  });
}

/** @param {SavedText[]} texts saved before any form leaves the page */
export function guardEnding(texts) {
  askBeforeEnding(texts);
  saveBeforeLeaving(texts, byId("ending-unsaved"));
}

// Ending the round changes it, too, and a reload would cancel the way to its debrief.
const LEAVING_MILLIS = 10_000;
let leftAt = -Infinity;
addEventListener("beforeunload", () => (leftAt = performance.now()));

/** Takes what the interviewer changed; forms that are being filled stay as they are. */
export async function look(parts = ["talk-log"]) {
  try {
    const html = await fetchPage(location.pathname);
    if (performance.now() - leftAt < LEAVING_MILLIS) return;
    const page = parsePage(html);
    const there = page.getElementById("session");
    if (!there || there.dataset.paused !== byId("session").dataset.paused) location.reload();
    else takeParts(html, parts);
  } catch {
    // The next verdict looks again.
  }
}

/**
 * Makes an exercise's own page a round's room.
 * @param {() => Promise<unknown>} save
 */
export function joinSession(save = async () => {}) {
  askBeforeEnding([{ isSaved: () => false, save }]);
  beforeEachMessage(save);
}

/**
 * Makes the shared editor a round's room.
 * @param {SavedText} code
 */
export function joinRound(code) {
  guardEnding([code]);
  beforeEachMessage(code.save);
  // A verdict may open a stage, with new questions and hints.
  document.addEventListener("onsite:parts", (event) => {
    if (/** @type {CustomEvent<string[]>} */ (event).detail.includes("result")) look(["talk-log", "clarify"]);
  });
}
