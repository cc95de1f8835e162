// Sends what Onsite has heard to the interviewer, shows it, and lets the candidate correct it.
import { findForm, lastOwnLine, reportQuiet, send } from "../room/talk.js";
import { byId } from "../shared/dom.js";

const QUIET_MILLIS = 4000;
const SETTLE_MILLIS = 15_000;
const POLL_MILLIS = 300;
/** A reply usually takes this long anyway. */
const BEHIND_MILLIS = 3000;

/** A message's id is this prefix and its sequence number. */
const MESSAGE_ID_PREFIX = "said-";

/** @typedef {{ id: string, text: string }} Turn */
/** @typedef {{ speaking: boolean, transcribing: boolean, turns: Turn[], backlog?: number }} Heard `backlog` is in milliseconds */
/** @typedef {{ text: string, lineId: string }} Spoken `lineId` is the id of its message, or "" until that's shown */

/** @param {number} millis */
const wait = (millis) => new Promise((done) => setTimeout(done, millis));

/**
 * The previous page may have sent a turn, and closed before it could confirm that. The server doesn't store a turn's
 * id with its message, so only the words can tell.
 * @param {Turn} turn
 */
function lineFromPreviousPage({ id, text }) {
  const line = lastOwnLine(document);
  return Number(id) < performance.timeOrigin && text && line?.textContent?.includes(text) ? line : undefined;
}

export class HandsFree {
  speaking = false;
  #transcribing = false;
  #backlog = 0;
  #caughtUpAt = Date.now();
  #sending = 0;
  #spokeAt = 0;
  #owesQuiet = false;
  /** @type {Spoken} */
  #latest = { text: "", lineId: "" };
  /** @type {Set<string>} */
  #taken = new Set();
  #confirm;

  /** @param {(id: string) => void} confirm tells Onsite that the interviewer has a turn */
  constructor(confirm) {
    this.#confirm = confirm;
    this.#offerCorrections();
    document.addEventListener("onsite:parts", () => this.#show());
  }

  /** Whether some words haven't reached the interviewer yet. */
  get isBusy() {
    return this.speaking || this.#transcribing || this.#sending > 0;
  }

  /** @param {Heard} heard */
  hear({ speaking, transcribing, turns, backlog = 0 }) {
    this.#backlog = backlog;
    if (backlog === 0) this.#caughtUpAt = Date.now();
    this.speaking = speaking;
    this.#transcribing = transcribing;
    if (speaking) this.#spokeAt = Date.now();
    for (const turn of turns) if (!this.#taken.has(turn.id)) this.#deliver(turn);
    if (this.#owesQuiet && !this.isBusy && Date.now() - this.#spokeAt >= QUIET_MILLIS) {
      this.#owesQuiet = false;
      reportQuiet().catch(() => {}); // the interviewer looks again by itself
    }
    this.#show();
  }

  /** For when no more audio is coming. */
  rest() {
    this.#spokeAt = 0;
    this.hear({ speaking: false, transcribing: false, turns: [] });
  }

  /**
   * Waits a while for the last words to reach the interviewer. Any that don't are still in the transcript.
   * @param {() => Promise<void>} flush
   */
  async settle(flush) {
    const deadline = Date.now() + SETTLE_MILLIS;
    do {
      await Promise.race([flush(), wait(deadline - Date.now())]);
      if (this.isBusy) await wait(POLL_MILLIS);
    } while (this.isBusy && Date.now() < deadline);
    await Promise.race([flush(), wait(deadline - Date.now())]); // confirms the last turn
  }

  /** @param {Turn} turn */
  async #deliver(turn) {
    const line = lineFromPreviousPage(turn);
    const spoken = { text: turn.text, lineId: line?.id ?? "" };
    this.#taken.add(turn.id);
    this.#latest = spoken;
    this.#sending++;
    if (line || (await this.#send(spoken, turn.text, { spoken: "yes" }))) this.#confirm(turn.id);
    this.#sending--;
    this.#owesQuiet = true;
  }

  /**
   * Sends a message, and remembers its id in `spoken`. Resolves to whether it arrived.
   * @param {Spoken} spoken
   * @param {string} message
   * @param {Record<string, string>} fields
   */
  async #send(spoken, message, fields) {
    const sent = await send(message, fields);
    spoken.lineId = sent?.lineId ?? "";
    this.#show();
    return sent !== null;
  }

  /** The message that has the latest spoken words, unless the candidate has sent another since. */
  #correctableLine() {
    const line = lastOwnLine(document);
    return line?.id === this.#latest.lineId && line.id.startsWith(MESSAGE_ID_PREFIX) ? line : undefined;
  }

  /**
   * The pieces of a story grow into one message, which a correction replaces as a whole.
   * @param {Spoken} heard
   * @param {string} text replaces the words of `heard`
   */
  #correct(heard, text) {
    const line = this.#correctableLine();
    const whole = line?.querySelector(".prose")?.textContent?.trim() ?? "";
    const start = whole.lastIndexOf(heard.text);
    const message = start < 0 ? text : whole.slice(0, start) + text + whole.slice(start + heard.text.length);
    const isInLine = line && (heard === this.#latest || start >= 0);
    this.#latest = { text, lineId: "" };
    // The server rejects 0, and explains that it's too late.
    this.#send(this.#latest, message, { correct: isInLine ? line.id.slice(MESSAGE_ID_PREFIX.length) : "0" });
  }

  #show() {
    const correcting = !byId("voice-correction").hidden;
    const heard = this.#latest.text && `Heard: “${this.#latest.text}”`;
    const isBehind = Date.now() - this.#caughtUpAt > BEHIND_MILLIS;
    const listening = isBehind ? `Catching up on ${Math.max(2, Math.round(this.#backlog / 1000))} seconds of speech…` : "Listening…";
    byId("voice-heard").textContent = this.speaking || this.#transcribing ? listening : heard;
    byId("voice-heard").hidden = correcting;
    byId("voice-correct").hidden = correcting || !findForm() || !this.#correctableLine();
  }

  #offerCorrections() {
    const form = /** @type {HTMLFormElement} */ (byId("voice-correction"));
    let heard = this.#latest;
    byId("voice-correct").addEventListener("click", () => {
      heard = this.#latest;
      form.hidden = false;
      form.text.value = heard.text;
      form.text.focus();
      this.#show();
    });
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      const text = form.text.value.trim();
      if (text && text !== heard.text) this.#correct(heard, text);
      form.reset();
    });
    form.addEventListener("keydown", ({ key }) => key === "Escape" && form.reset());
    form.addEventListener("reset", () => {
      form.hidden = true;
      byId("voice-switch").focus();
      this.#show();
    });
  }
}
