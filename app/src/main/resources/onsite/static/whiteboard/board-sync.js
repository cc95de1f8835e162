// Has the server apply the whiteboard's edits: in order, one at a time, and again while it's unavailable. The server only
// returns the new text, so an edit that's sent twice applies once. Saving that text is the source's job.
import { parsePage } from "../shared/dom.js";
import { fetchPage } from "../shared/requests.js";

/** @typedef {Record<string, string | number | (string | number)[]>} Edit the fields that DiagramFormEdits reads */
/**
 * @typedef {object} Source
 * @property {() => string} text
 * @property {(text: string) => void} write
 * @property {(queue: EditQueue) => unknown} undo
 * @property {(queue: EditQueue) => unknown} redo
 * @property {() => boolean} [isSaved]
 */
/** @typedef {(sentence: string) => boolean} ShowRefusal returns false to leave it to the board's notice */
/**
 * @typedef {object} Host a page with a whiteboard
 * @property {string} url applies an edit, and returns a page with the new board
 * @property {Source} source the design's YAML
 * @property {Edit} [fields] sent with every edit
 * @property {string} [drawing] its name, to keep unapplied edits across a reload; needs a source that has its text from the start
 * @property {() => void} [onStatus] called when edits may have begun or ended
 * @property {(html: string) => void} onChange gets that page if the design has changed, apart from its positions
 */

const RETRY_MILLIS = 2000;
const KEEP_OPEN = "Keep this page open, and Onsite will try to save your changes again.";

export class EditQueue {
  /** @type {(() => unknown)[]} */
  #jobs = [];
  #running = Promise.resolve();
  /** @type {Edit[]} the edits that aren't in the text yet */
  unapplied = [];
  /** Whether the server is unavailable. */
  isWaiting = false;

  /**
   * @param {Host} host
   * @param {HTMLElement} whiteboard the latest one from the server
   * @param {{onBusy: () => void, onIdle: () => void, onNotice: (text: string) => void}} listener
   */
  constructor(host, whiteboard, listener) {
    this.host = host;
    this.whiteboard = whiteboard;
    this.listener = listener;
    this.shownText = whiteboard.dataset.text ?? "";
    /** The latest board that has a drawing. */
    this.readable = whiteboard;
  }

  isIdle() {
    return this.#jobs.length === 0;
  }

  isSaved() {
    return this.isIdle() && this.host.source.text() === this.shownText;
  }

  /**
   * @param {Edit} edit
   * @param {ShowRefusal} [showRefusal]
   */
  send(edit, showRefusal) {
    this.unapplied.push(edit);
    return this.run(async () => {
      try {
        await this.apply(edit, this.host.source.write);
      } catch (error) {
        if (!showRefusal?.(/** @type {Error} */ (error).message)) throw error;
      } finally {
        this.unapplied.shift();
      }
    });
  }

  /**
   * Applies an edit to the newest text. Only a job may call this.
   * @param {Edit} edit
   * @param {(text: string) => void} write gets the result
   */
  async apply(edit, write) {
    do await this.#catchUp();
    while (!(await this.#post(edit, write)));
  }

  /**
   * Runs a job after the earlier ones, and then draws the text. Resolves when no job is left.
   * @param {() => unknown} job
   */
  run(job = () => {}) {
    this.#jobs.push(job);
    if (this.#jobs.length === 1) this.#running = this.#drain();
    return this.#running;
  }

  async #drain() {
    this.listener.onBusy();
    for (; this.#jobs.length > 0; this.#jobs.shift()) {
      try {
        await this.#jobs[0]();
        if (this.#jobs.length === 1) await this.#catchUp();
      } catch (error) {
        this.listener.onNotice(/** @type {Error} */ (error).message);
      }
    }
    this.listener.onIdle();
  }

  async #catchUp() {
    while (this.host.source.text() !== this.shownText) await this.#post({ what: "text" }, this.host.source.write);
  }

  /**
   * @param {Edit} edit
   * @param {(text: string) => void} write
   * @returns {Promise<boolean>} false if somebody changed the text meanwhile, which the reply would overwrite
   */
  async #post(edit, write) {
    const { source, fields, onChange } = this.host;
    const text = source.text();
    const body = new URLSearchParams({ text, pin: "yes" });
    for (const [name, values] of Object.entries({ ...fields, ...edit })) {
      for (const value of [values].flat()) body.append(name, String(value));
    }
    const { html, notice } = await this.#deliver(body);
    const whiteboard = parsePage(html).getElementById("whiteboard");
    if (!whiteboard) throw new Error("This page is out of date. Reload it to continue.");
    if (whiteboard.dataset.version !== this.whiteboard.dataset.version) onChange(html);
    this.whiteboard = whiteboard;
    if (!("unreadable" in whiteboard.dataset)) this.readable = whiteboard;
    this.shownText = edit.what === "text" ? text : (whiteboard.dataset.text ?? "");
    if (source.text() !== text) return false;
    write(this.shownText);
    if (notice) this.listener.onNotice(notice);
    return true;
  }

  /** @param {URLSearchParams} body */
  async #deliver(body) {
    let notice = "";
    const onHeaders = (/** @type {Headers} */ headers) => (notice = decodeURIComponent(headers.get("Onsite-Notice") ?? ""));
    try {
      for (;;) {
        try {
          const html = await fetchPage(this.host.url, { method: "POST", body, onHeaders });
          return { html, notice };
        } catch (error) {
          const { temporary, status, message } = /** @type {Error & {temporary?: boolean, status?: number}} */ (error);
          if (!temporary) throw error;
          this.isWaiting = true;
          this.listener.onNotice(status === 401 || status === 507 ? `${message} ${KEEP_OPEN}` : `Onsite isn't responding. ${KEEP_OPEN}`);
          await new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
        }
      }
    } finally {
      if (this.isWaiting) {
        this.isWaiting = false;
        this.listener.onNotice("");
      }
    }
  }
}
