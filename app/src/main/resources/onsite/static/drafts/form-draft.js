// Saves what's typed into a form as a draft, until the form itself is sent. form-draft.jte has its parts.
//
// The draft has only the fields that changed, each with a hash of the value that it started from. So it still fits if
// other fields were saved elsewhere, and never silently replaces one that was. The value itself may have been erased.
import { byId } from "../shared/dom.js";
import { fetchPage, isTemporary } from "../shared/requests.js";
import { openDraft } from "./page-draft.js";
import { beforeEachForm, takeParts } from "../page.js";

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */
/** @typedef {Record<string, [string, string]>} Changes the hash of each field's saved value, and its typed value */

/**
 * @param {Element} field
 * @returns {field is HTMLInputElement}
 */
const isChoice = (field) => field instanceof HTMLInputElement && ["checkbox", "radio"].includes(field.type);

/** @param {Field} field */
const keyOf = (field) => (isChoice(field) ? `${field.name}=${field.value}` : field.name || field.id);

/** @param {HTMLFormElement} form */
function fieldsOf(form) {
  const all = /** @type {Field[]} */ ([...form.elements].filter((each) => each.matches("input, textarea, select")));
  return all.filter(({ type }) => !["hidden", "file", "password"].includes(type));
}

/** @param {Field} field */
const valueOf = (field) => (isChoice(field) ? String(field.checked) : field.value);

/** @param {Field} field as the server sent it */
function firstValueOf(field) {
  if (isChoice(field)) return String(field.defaultChecked);
  if (!(field instanceof HTMLSelectElement)) return field.defaultValue;
  return ([...field.options].find((option) => option.defaultSelected) ?? field.options[0])?.value ?? "";
}

/** @type {(field: Field, value: string) => void} */
function setValue(field, value) {
  if (isChoice(field)) field.checked = value === "true";
  else if (field.value !== value) field.value = value;
  field.dispatchEvent(new Event("onsite:filled")); // an editor may stand in for it
}

/** FNV-1a, because plain HTTP has no Web Crypto API. @param {string} text */
function hashOf(text) {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(36);
}

/** @type {(text: string) => Changes} */
function parse(text) {
  try {
    return Object.fromEntries(Object.entries(JSON.parse(text)).filter(([, change]) => Array.isArray(change)));
  } catch {
    return {};
  }
}

/** @param {string} text */
function readable(text) {
  const typed = Object.entries(parse(text)).filter(([key]) => !key.includes("="));
  return typed.map(([, [, value]]) => value).join("\n\n");
}

class FormDraft {
  /** @type {Map<string, string>} each field's saved value */
  #saved = new Map();
  /** @type {Map<string, string>} the hash of each saved value, which a form that was sent back knows only from its draft */
  #hashes = new Map();
  /** Whether the page shows the saved values, because the draft started from older ones. */
  #isOutdated = false;
  /** @type {string | null} the draft's text while the form is being sent in place */
  #sent = null;
  #isResubmitting = false;
  /** Whether this page was left by sending its form, and so may come back from the browser's history. */
  #hasLeft = /** @type {PerformanceNavigationTiming} */ (performance.getEntriesByType("navigation")[0])?.type === "back_forward";

  /** @param {HTMLElement} part */
  constructor(part) {
    this.id = part.dataset.form ?? "";
    this.form = this.#findForm();
    this.draft = openDraft(this.id, {
      starter: "",
      follow: (text) => this.#follow(text),
      replace: (text) => this.#choose(text),
      focus: () => fieldsOf(this.form)[0]?.focus(),
      readable,
      status: (status) => (status === "Not saved" || this.draft.text() ? status.replace("Saved", "Draft saved") : ""),
      onKeep: () => this.#write(),
      onReturn: () => this.#refresh(),
    });
    this.#readSaved();
    if ("sent" in part.dataset) this.#keepSent();
    else this.#restore();
    this.#listen();
    this.draft.show();
    // A page from the browser's history may have a form that was sent since.
    if (this.#hasLeft && !("sent" in part.dataset)) this.#refresh();
  }

  #findForm() {
    return /** @type {HTMLFormElement} */ (byId(this.id));
  }

  /** @param {string} name */
  #part(name) {
    return /** @type {HTMLInputElement} */ (byId(`${this.id}-${name}`));
  }

  #readSaved() {
    this.#saved = new Map(fieldsOf(this.form).map((field) => [keyOf(field), firstValueOf(field)]));
    this.#hashes = new Map([...this.#saved].map(([key, value]) => [key, hashOf(value)]));
  }

  /** The server has sent the form back with a complaint, so its fields have what was typed. */
  #keepSent() {
    for (const [key, [hash]] of Object.entries(parse(this.draft.text()))) this.#hashes.set(key, hash);
    const refused = fieldsOf(this.form).find((field) => field.ariaInvalid === "true");
    if (refused) refused.focus();
    else this.form.querySelector(".notice.bad, .complaint:not(:empty)")?.scrollIntoView({ block: "center" });
  }

  #restore() {
    const text = this.draft.text();
    if (this.#fits(text)) {
      this.#fill(text);
      this.#write(); // people may have typed before this script arrived
      this.#part("restored").hidden = !text || !this.draft.text();
    } else {
      this.#isOutdated = true;
      this.draft.offer(text);
    }
    if (this.draft.text()) this.#unfold();
  }

  #unfold() {
    const changed = fieldsOf(this.form).filter((field) => valueOf(field) !== this.#saved.get(keyOf(field)));
    for (const each of [this.#part("restored"), ...changed]) {
      for (let fold = each.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
    }
  }

  /** Whether a draft started from what's saved now. An email's text is generated, so any draft of it fits. @param {string} text */
  #fits(text) {
    const fitsField = (/** @type {[string, string[]]} */ [key, [hash, typed]]) =>
      !this.#saved.has(key) || hash === this.#hashes.get(key) || typed === this.#saved.get(key);
    return "sender" in this.form.dataset || Object.entries(parse(text)).every(fitsField);
  }

  /** Sets the fields that a draft has changed. @param {string} text */
  #fill(text) {
    const changes = parse(text);
    const { sender } = this.form.dataset;
    for (const field of fieldsOf(this.form)) {
      const typed = changes[keyOf(field)]?.[1];
      if (typeof typed === "string") setValue(field, sender ? typed.replace("[your name]", () => sender) : typed);
    }
  }

  /** Sets every field. @param {string} text */
  #show(text) {
    const changes = parse(text);
    for (const field of fieldsOf(this.form)) {
      if (!(keyOf(field) in changes)) setValue(field, this.#saved.get(keyOf(field)) ?? valueOf(field));
    }
    this.#fill(text);
  }

  #typed() {
    const changes = fieldsOf(this.form)
      .map((field) => [keyOf(field), [this.#hashes.get(keyOf(field)) ?? "", valueOf(field)]])
      .filter(([, [hash, typed]]) => hash !== hashOf(typed));
    return changes.length === 0 ? "" : JSON.stringify(Object.fromEntries(changes));
  }

  #write() {
    if (this.#isOutdated) {
      this.#isOutdated = false;
      this.draft.step();
      this.draft.settle();
    }
    this.#part("elsewhere").hidden = true;
    // A large file needs no draft. One that's too long to save would stay in the browser after the form was sent.
    const typed = this.#typed();
    this.draft.write(typed.length > Number(this.form.dataset.draftMax ?? Infinity) ? "" : typed);
  }

  /** @param {string} text */
  #choose(text) {
    this.#show(text);
    this.#write();
    this.#unfold();
  }

  /** A draft that's empty, or started from other values, means that the form was saved elsewhere. @param {string} text */
  async #follow(text) {
    if (!text && !this.#typed()) return;
    if (text && this.#fits(text)) {
      this.#show(text);
      this.#unfold();
      return;
    }
    const isOwnSave = this.#hasLeft;
    this.#readSaved();
    this.#show("");
    this.#part("restored").hidden = true;
    await this.#refresh();
    this.#part("elsewhere").hidden = isOwnSave;
  }

  /** Takes the form as the server has it now, unless something is typed in it. */
  async #refresh() {
    const { parts } = this.form.dataset;
    if (this.#typed() || this.#isOutdated) return;
    const html = await fetchPage(parts ? this.form.action : location.href).catch(() => "");
    const focused = document.activeElement?.id ?? "";
    this.#sent = null;
    if (html && !this.#typed()) takeParts(html, (parts ?? this.id).split(" "));
    if (focused && document.activeElement === document.body) document.getElementById(focused)?.focus();
  }

  /** After the form was replaced by one with the newest saved values. */
  #adopt() {
    const [text, sent] = [this.draft.text(), this.#sent];
    this.form = this.#findForm();
    this.#sent = null;
    this.#readSaved();
    if (sent !== null && text && text !== sent && !this.#isOutdated) this.#goOnTyping(text);
    else if (text && (text !== sent || this.#isOutdated)) this.#restore();
    this.draft.show();
    this.draft.lookAgain();
  }

  /** Somebody typed on while the form was being saved. @param {string} text */
  #goOnTyping(text) {
    this.#choose(text);
    const field = fieldsOf(this.form).find((each) => keyOf(each) in parse(text));
    field?.focus();
    if (field instanceof HTMLTextAreaElement) field.setSelectionRange(field.value.length, field.value.length);
  }

  /**
   * Saves the draft, and tells the server which version it can close.
   * @returns {Promise<boolean>} false if that has brought up a conflict, which the candidate should see first
   */
  async #prepare() {
    const wasAsked = Boolean(this.draft.state().other);
    await this.draft.save();
    this.#part("version").value = this.#isOutdated ? "" : String(this.draft.state().base);
    return wasAsked || !this.draft.state().other;
  }

  /** Stays on the page while Onsite can't be reached, because the next page would be an error. @param {SubmitEvent} event */
  async #beforeLeaving(event) {
    if (this.#isResubmitting) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (!(await this.#prepare())) return this.#part("conflict").scrollIntoView({ block: "nearest" });
    const response = await fetch(this.draft.address).catch(() => null);
    if (response?.status === 401) return; // signed-out.js says so
    if (!response || isTemporary(response.status)) return this.#say("Onsite isn't responding. Your draft is safe, so try again in a moment.");
    const refusal = response.status === 409 ? await response.json() : null;
    if (refusal?.title === "Outdated page") return this.#say(refusal.detail);
    if (!this.draft.isSaved() && !this.draft.state().refused) return this.#part("unsaved").scrollIntoView({ block: "nearest" });
    this.#hasLeft = this.#isResubmitting = true;
    this.form.requestSubmit(event.submitter);
    this.#isResubmitting = false;
  }

  /** @param {string} sentence */
  #say(sentence) {
    const notice = this.#part("unsaved");
    if (notice.hidden) Object.assign(notice, { hidden: false, textContent: sentence });
    notice.scrollIntoView({ block: "nearest" });
  }

  #listen() {
    document.addEventListener("input", ({ target }) => {
      if (/** @type {Field} */ (target).form === this.form) this.#write();
    });
    document.addEventListener("click", ({ target }) => {
      if (target !== this.#part("discard")) return;
      this.draft.step();
      this.#choose("");
      this.#part("restored").hidden = true;
      fieldsOf(this.form)[0]?.focus();
    });
    document.addEventListener("submit", (event) => event.target === this.form && !this.form.dataset.parts && this.#beforeLeaving(event), true);
    beforeEachForm(async (form) => {
      if (form !== this.form) return;
      if (!(await this.#prepare())) throw new Error("Choose a version first, and then save again.");
      this.#sent = this.draft.text();
    });
    document.addEventListener("onsite:parts", () => !this.form.isConnected && this.#findForm() && this.#adopt());
  }
}

for (const part of document.querySelectorAll(".form-draft")) new FormDraft(/** @type {HTMLElement} */ (part));
