// Sends what Onsite has heard to the interviewer, shows it, and lets the candidate correct it.
import { findForm, reportQuiet, send } from "./talk.js";

const QUIET_MILLIS = 4000;
const SETTLE_MILLIS = 15_000;
const POLL_MILLIS = 300;

/** @typedef {{ id: string, text: string }} Turn */
/** @typedef {{ speaking: boolean, transcribing: boolean, turns: Turn[] }} Heard */

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {number} millis */
const wait = (millis) => new Promise((done) => setTimeout(done, millis));

/**
 * The number of the candidate's latest message, if it has these words.
 * @param {string} text
 */
function latestSeq(text) {
  const line = [...document.querySelectorAll("#talk-log .me[id^=said-]")].at(-1);
  return text && line?.textContent?.includes(text) ? line.id.replace("said-", "") : "";
}

export class HandsFree {
  speaking = false;
  #transcribing = false;
  #sending = 0;
  #spokeAt = 0;
  #owesQuiet = false;
  #latest = "";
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
  hear({ speaking, transcribing, turns }) {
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
  async #deliver({ id, text }) {
    // The previous page may have sent it, and closed before it could confirm that.
    const arrived = Number(id) < performance.timeOrigin && latestSeq(text);
    this.#taken.add(id);
    this.#latest = text;
    this.#sending++;
    if (arrived || (await send(text, { spoken: "yes" }))) this.#confirm(id);
    this.#sending--;
    this.#owesQuiet = true;
  }

  #show() {
    const correcting = !byId("voice-correction").hidden;
    const heard = this.#latest && `Heard: “${this.#latest}”`;
    byId("voice-heard").textContent = this.speaking || this.#transcribing ? "Listening…" : heard;
    byId("voice-heard").hidden = correcting;
    byId("voice-correct").hidden = correcting || !findForm() || !latestSeq(this.#latest);
  }

  #offerCorrections() {
    const form = /** @type {HTMLFormElement} */ (byId("voice-correction"));
    let heard = "";
    byId("voice-correct").addEventListener("click", () => {
      heard = this.#latest;
      form.hidden = false;
      form.text.value = this.#latest;
      form.text.focus();
      this.#show();
    });
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      const text = form.text.value.trim();
      if (text && text !== heard) {
        // The pieces of a story grow into one message, which a correction replaces as a whole.
        const seq = latestSeq(heard);
        const whole = document.querySelector(`#said-${seq} .prose`)?.textContent?.trim() ?? heard;
        const start = whole.lastIndexOf(heard);
        this.#latest = text;
        send(whole.slice(0, start) + text + whole.slice(start + heard.length), { correct: seq || "0" });
      }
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
