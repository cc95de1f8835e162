// What every room of a mock round does: it asks before the end, and follows a person who joins as the interviewer.
import { takeParts } from "../page.js";
import { byId, parsePage } from "../shared/dom.js";
import { fetchPage } from "../shared/requests.js";
import { saveBeforeLeaving } from "./leaving.js";
import { openLine } from "../live.js";
import { beforeEachMessage } from "./talk.js";

/** @typedef {{isSaved: () => boolean, save: () => Promise<unknown>}} SavedText */

/** @param {SavedText[]} texts saved before any form leaves the page */
export function guardEnding(texts) {
  document.addEventListener("submit", async (event) => {
    const { ask } = /** @type {HTMLElement} */ (event.target).dataset;
    if (!ask) return;
    event.preventDefault();
    // What the dialog says depends on the time, and on the latest code.
    await Promise.allSettled(texts.filter((text) => !text.isSaved()).map((text) => text.save()));
    await fetchPage(location.pathname).then((html) => takeParts(html, ["ending-limit"]), () => {});
    byId("ending-unsaved").hidden = true;
    /** @type {HTMLDialogElement} */ (byId(ask)).showModal();
  });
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
    // The next word of a change looks again.
  }
}

/** @param {boolean} there */
function showPresence(there) {
  const line = document.getElementById("presence");
  if (line) line.hidden = !there;
  // A friend makes their own introduction, so the round goes straight to its question.
  if (there && document.querySelector("#notes-help[data-ungraded]")) {
    look(["talk-log", "notes-help", "notes-actions"]);
  }
}

/**
 * @param {() => void} onOpen
 * @returns {(message: object) => boolean} sends a message to the interviewer
 */
export function followInterviewer(onOpen = () => {}) {
  const { id, live } = byId("session").dataset;
  if (!live) return () => false;
  return openLine(`/interview/session/${id}/live`, {
    onOpen: () => {
      onOpen();
      look(); // something may have changed since the page was made
    },
    onLost: () => showPresence(false),
    onMessage: (/** @type {{type: string, there: boolean}} */ message) => {
      if (message.type === "presence") showPresence(message.there);
      else if (message.type === "changed") look();
    },
  });
}

/**
 * Lets the interviewer join a page that has its own clock and its own end.
 * @param {() => unknown} save
 */
export function joinSession(save = () => {}) {
  beforeEachMessage(save);
  followInterviewer();
}

/**
 * Makes the shared editor a round's room.
 * @param {SavedText} code
 */
export function joinRound(code) {
  guardEnding([code]);
  joinSession(code.save);
  // A verdict may open a stage, with new questions and hints.
  document.addEventListener("onsite:parts", (event) => {
    if (/** @type {CustomEvent<string[]>} */ (event).detail.includes("result")) look(["talk-log", "clarify"]);
  });
}
