// The box in which the candidate talks to the interviewer: a form with data-talk="ids of the parts to refresh" and a
// field named "text". With data-observe="URL", the interviewer can also speak up unprompted.
import { beforeEachForm, isComposing, tabStore, takeParts } from "../page.js";
import { parsePage } from "../shared/dom.js";
import { fetchPage, postForm } from "../shared/requests.js";

const TICK_MILLIS = 1000;
const TICKS_BETWEEN_LOOKS = 20;

/** @type {(() => unknown)[]} */
const preparations = [];

/** @type {Promise<unknown>} */
let queue = Promise.resolve();

let isTalking = () => false;

/** @type {{text: string, after: string} | null} a message without a reply, and the id of the candidate's line before it */
let unconfirmed = null;

export const findForm = () => /** @type {HTMLFormElement | null} */ (document.querySelector("form[data-talk]"));
const findLog = () => document.getElementById("talk-log");

/**
 * Lets an editor save its draft, so that the interviewer sees what the candidate sees.
 * @param {() => unknown} prepare
 */
export function beforeEachMessage(prepare) {
  preparations.push(prepare);
}

// The judge checks what the candidate sees, too.
beforeEachForm((form) => form.closest("#clarify") && Promise.allSettled(preparations.map((prepare) => prepare())));

/**
 * Keeps the interviewer from speaking up while somebody talks.
 * @param {() => boolean} condition
 */
export function stayQuietWhile(condition) {
  isTalking = condition;
}

export function showLatest() {
  const log = findLog();
  if (log) log.scrollTop = log.scrollHeight;
}

/**
 * Runs one request at a time, so that replies arrive in order.
 * @template T
 * @param {() => Promise<T>} request
 */
function inTurn(request) {
  const done = queue.then(request);
  queue = done.catch(() => {});
  return done;
}

/**
 * @param {HTMLFormElement} form
 * @param {string} address
 * @param {Record<string, string>} fields
 */
async function post(form, address, fields) {
  const html = await postForm(address, new URLSearchParams({ ...fields, ...hiddenFields(form) }));
  if (html) show(form, html);
}

/** @param {HTMLFormElement} form */
function hiddenFields(form) {
  const hidden = [...form.querySelectorAll("input")].filter((input) => input.type === "hidden");
  return Object.fromEntries(hidden.map((input) => [input.name, input.value]));
}

/**
 * @param {HTMLFormElement} form
 * @param {string} html the whole page
 */
function show(form, html) {
  if (!followRound(html)) takeParts(html, (form.dataset.talk ?? "").split(" "));
}

/**
 * Loads the round's next question if the interviewer has moved on to it.
 * @param {string} html
 */
function followRound(html) {
  const { round, item } = document.getElementById("talk")?.dataset ?? {};
  if (!round || parsePage(html).getElementById("talk")?.dataset.item === item) return false;
  location.assign(round);
  return true;
}

/** @param {string} text */
function showPending(text) {
  const line = Object.assign(document.createElement("div"), { className: "me" });
  line.append(
    Object.assign(document.createElement("b"), { textContent: "You" }),
    Object.assign(document.createElement("div"), { className: "prose", textContent: text }),
  );
  findLog()?.append(line);
  showLatest();
  return line;
}

/**
 * Puts a message that didn't arrive back in the box.
 * @param {HTMLFormElement} form
 * @param {string} text
 * @param {string} reason
 */
function giveBack(form, text, reason) {
  form.text.value = `${text} ${form.text.value}`.trim();
  form.after(Object.assign(document.createElement("p"), { id: "talk-trouble", className: "notice bad", role: "alert", textContent: reason }));
}

/** @param {Document} page */
export const lastOwnLine = (page) => [...page.querySelectorAll("#talk-log .me[id]")].at(-1);

/**
 * Shows the reply to a message that arrived although the connection broke. Sent again, it would count twice.
 * @param {HTMLFormElement} form
 * @param {string} text
 */
async function showIfArrived(form, text) {
  if (unconfirmed?.text !== text || !form.dataset.observe) return false;
  const html = await fetchPage(location.href);
  const line = lastOwnLine(parsePage(html));
  const letters = (/** @type {string} */ words) => words.replace(/[^\p{L}\p{N}]/gu, "");
  if (!line || line.id === unconfirmed.after || !letters(line.textContent ?? "").includes(letters(text))) return false;
  takeParts(html, (form.dataset.talk ?? "").split(" "));
  return true;
}

/**
 * Sends one turn, typed or spoken, and shows the reply. Resolves to null if it didn't arrive.
 * @param {string} text
 * @param {Record<string, string>} fields
 * @returns {Promise<{lineId: string} | null>} the id of the line that it added or changed, or "" if there's none
 */
export function send(text, fields = {}) {
  const pending = showPending(text);
  return inTurn(async () => {
    const form = findForm();
    if (!form) return null;
    document.getElementById("talk-trouble")?.remove();
    form.dataset.busy = "true";
    try {
      await Promise.allSettled(preparations.map((prepare) => prepare()));
      const before = lastOwnLine(document) ?? null;
      if (!(await showIfArrived(form, text))) await post(form, form.action, { ...fields, text });
      unconfirmed = null;
      const line = lastOwnLine(document);
      return { lineId: line && !line.isEqualNode(before) ? line.id : "" };
    } catch (error) {
      const { cause, message } = /** @type {Error} */ (error);
      if (unconfirmed?.text !== text) unconfirmed = { text, after: lastOwnLine(document)?.id ?? "" };
      giveBack(form, text, cause ? "Onsite didn't respond to that message. Send it again in a moment." : message);
      return null;
    } finally {
      pending.remove();
      delete form.dataset.busy;
      form.dispatchEvent(new CustomEvent("onsite:sent", { bubbles: true }));
    }
  });
}

/** Tells the interviewer that the candidate has finished speaking. */
export function reportQuiet() {
  return inTurn(async () => {
    const form = findForm();
    if (form?.dataset.observe) await post(form, form.dataset.observe, { quiet: "yes" });
  });
}

/**
 * Shows a model's words as they arrive, for as long as the log has an element for them. Messages don't wait for this.
 * @param {HTMLFormElement} form
 * @param {string} address
 */
async function followReply(form, address) {
  let seen = { version: -1, stored: 0 };
  while (document.getElementById("arriving")) {
    const json = await postForm(address, new URLSearchParams({ ...hiddenFields(form), seen: String(seen.version) }));
    const progress = json ? JSON.parse(json) : null;
    if (!progress || progress.stored !== seen.stored) await inTurn(async () => show(form, await fetchPage(location.href)));
    if (!progress) return;
    const words = document.querySelector("#arriving .prose");
    if (words) words.textContent = progress.words;
    showLatest();
    seen = progress;
  }
}

let isFollowing = false;

function followReplies() {
  const form = findForm();
  if (isFollowing || !form?.dataset.observe || !document.getElementById("arriving")) return;
  isFollowing = true;
  followReply(form, form.dataset.observe)
    .catch(() => {}) // the next look tries again
    .finally(() => (isFollowing = false));
}

/** @param {number} ticks */
async function observe(ticks) {
  const form = findForm();
  const address = form?.dataset.observe;
  followReplies();
  // Nobody is interrupted in the middle of a sentence.
  if (form && address && !isTalking() && (findLog()?.dataset.reading || (ticks % TICKS_BETWEEN_LOOKS === 0 && !form.text.value))) {
    await inTurn(() => post(form, address, {})).catch(() => {}); // the next look tries again
  }
  setTimeout(() => observe(ticks + 1), TICK_MILLIS);
}

document.addEventListener("submit", (event) => {
  const form = findForm();
  if (!form || event.target !== form) return;
  event.preventDefault();
  const text = form.text.value.trim();
  form.text.value = "";
  if (text) send(text);
});

document.addEventListener("keydown", (event) => {
  const form = findForm();
  if (!form || event.target !== form.text || event.key !== "Enter" || event.shiftKey || isComposing(event)) return;
  event.preventDefault();
  form.requestSubmit();
});

document.addEventListener("onsite:parts", (event) => {
  if (/** @type {CustomEvent<string[]>} */ (event).detail.includes("talk-log")) showLatest();
  followReplies();
});
// Narrows the prepared questions to those that have the most of the words in the search field.
document.addEventListener("input", ({ target }) => {
  if (!(target instanceof HTMLInputElement) || !target.dataset.filters) return;
  const words = target.value.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const rows = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(`#${target.dataset.filters} > [data-keywords]`)]);
  const scores = rows.map((row) => words.filter((word) => row.dataset.keywords?.toLowerCase().includes(word)).length);
  const best = Math.max(words.length ? 1 : 0, ...scores);
  rows.forEach((row, i) => (row.hidden = scores[i] < best));
  document.getElementById("no-fact")?.toggleAttribute("hidden", scores.includes(best));
});
// The latest words stay in view if a fold opens below them.
document.getElementById("talk")?.addEventListener("toggle", showLatest, true);

/** Where this tab keeps an unsent message across a reload. Null for a graded answer, which is a draft. */
function unsentKey() {
  const isDrafted = findForm()?.text.id === "notes" && !document.getElementById("notes-help")?.dataset.ungraded;
  return findForm() && !isDrafted ? `unsent ${location.pathname}` : null;
}

/** @param {(key: string, box: HTMLTextAreaElement) => void} use */
function withUnsent(use) {
  const key = unsentKey();
  if (key) use(key, findForm()?.text);
}
addEventListener("pagehide", () => withUnsent((key, box) => (box.value ? tabStore.set(key, box.value) : tabStore.remove(key))));
withUnsent((key, box) => {
  box.value ||= tabStore.get(key) ?? "";
  tabStore.remove(key);
});

showLatest();
observe(1);
