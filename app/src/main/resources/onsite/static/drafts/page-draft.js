// Connects anything that isn't the code editor to drafts.js and versions.js. draft.jte has its parts.
import { makeDrafts } from "../drafts.js";
import { say } from "../page.js";
import { makeVersions } from "../versions.js";
import { byId } from "../shared/dom.js";

const TEXT = "text";

/**
 * @typedef {object} Place where people write
 * @property {string} starter its text if there's no draft
 * @property {(text: string) => void} follow shows a text from another tab or browser
 * @property {(text: string) => void} replace shows and saves a version that the candidate has chosen
 * @property {() => void} focus
 * @property {(text: string) => string} [readable] a version as people read it
 * @property {(status: string) => string} [status] rewords "Saved", "Saving…" or "Not saved"
 * @property {() => void} [onShow] called when the draft's state may have changed
 * @property {() => void} [onKeep] called when a conflict ends with what the page shows
 * @property {() => void} [onReturn] called once a page from the browser's history has the newest draft
 */

/** @typedef {ReturnType<typeof openDraft>} PageDraft */

/**
 * @param {string} id of the field or form
 * @param {Place} place
 */
export function openDraft(id, { starter, follow, replace, focus, readable = (text) => text, status = (text) => text, onShow, onKeep, onReturn }) {
  const prefix = `${id}-`;
  const { address = "", stored = "null", bytesMax, noun } = byId(`${prefix}draft`).dataset;
  const drafts = makeDrafts({
    name: address,
    languages: { [TEXT]: { starter, draft: JSON.parse(stored) } },
    language: TEXT,
    sourceBytesMax: Number(bytesMax),
    url: () => address,
    prefix,
    noun,
    /** @type {(language: string, words?: string) => void} */
    onText(_, words) {
      follow(text());
      if (words && text()) say(words);
    },
    onShow() {
      const { base, other, touched } = drafts.state();
      const line = byId(`${prefix}saved`);
      line.textContent = status(line.textContent ?? "");
      byId(`${prefix}other`).textContent = other ? readable(other.text) : "";
      byId(`${prefix}show-versions`).hidden = base === 0 || !(touched || "hasVersions" in byId(`${prefix}draft`).dataset);
      onShow?.();
    },
  });
  /** @type {() => string} */
  const text = () => drafts.of(TEXT);
  const step = () => drafts.step(TEXT);

  makeVersions({
    drafts,
    editor: { text, focus },
    url: () => `${address}/earlier`,
    prefix,
    readable,
    onKeep,
    /** @type {(source: string, complexity: string, words: string) => void} */
    replace(source, _, words) {
      step();
      replace(source);
      say(words);
    },
  });
  // A page from the browser's history may be older than the draft.
  addEventListener("pageshow", async ({ persisted }) => {
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    if (!persisted && navigation?.type !== "back_forward") return;
    await drafts.flush();
    await drafts.lookAgain();
    onReturn?.();
  });

  return {
    address,
    text,
    /** Keeps the current text among the earlier versions. */
    step,
    /** @param {string} typed */
    write: (typed) => drafts.save(TEXT, typed),
    /** @type {() => boolean} whether the server has confirmed the text */
    isSaved: drafts.isSaved,
    /** @type {() => Promise<void>} resolves when saving has succeeded or failed */
    save: drafts.flush,
    /** @type {() => Promise<void>} takes the server's text if it's newer */
    lookAgain: drafts.lookAgain,
    /** @type {() => {base: number, refused?: boolean, other?: unknown}} */
    state: drafts.state,
    /** @type {(text: string) => void} */
    offer: drafts.offer,
    settle: drafts.settle,
    show: () => drafts.show(TEXT),
  };
}

/**
 * Saves a text area as it's typed.
 * @param {HTMLTextAreaElement} field
 * @param {{saves?: () => boolean, onSaved?: () => void}} [options] `onSaved` follows each text that the server confirms
 */
export function draftField(field, { saves = () => true, onSaved } = {}) {
  let confirmed = "";
  const draft = openDraft(field.id, {
    starter: field.defaultValue,
    follow: (text) => (field.value = text),
    replace(text) {
      field.value = text;
      draft.write(text);
    },
    focus: () => field.focus(),
    status: (status) => (status === "Saved" && !field.value ? "" : status),
    onShow() {
      if (!draft.isSaved() || draft.text() === confirmed) return;
      confirmed = draft.text();
      onSaved?.();
    },
  });
  const write = () => saves() && draft.write(field.value);
  confirmed = field.defaultValue;
  // People may have typed before this script arrived.
  if (field.value === field.defaultValue) field.value = draft.text();
  else write();
  field.addEventListener("input", write);
  draft.show();
  return draft;
}
