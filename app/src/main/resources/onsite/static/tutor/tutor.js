// Loads the tutor's panel when it's first opened, and tells the server what a question is about.
import { beforeEachForm, takeParts } from "../page.js";
import { beforeEachMessage, send } from "../room/talk.js";
import { fetchPage } from "../shared/requests.js";

const PAGE_CHARACTERS_MAX = 30_000;

const findForm = () => /** @type {HTMLFormElement | null} */ (document.getElementById("tutor-form"));

/** @param {string} address */
async function load(address) {
  try {
    const html = await fetchPage(address);
    if (!findForm()) takeParts(html, ["tutor-panel"]);
  } catch (error) {
    document.getElementById("tutor-panel")?.replaceChildren(/** @type {Error} */ (error).message);
  }
}

/**
 * Connects the tutor to the editor, whose code the server reads from the saved draft.
 * @param {{address: string, language: () => string, save: () => unknown}} editor
 * @returns {() => void} shows the panel
 */
export function makeTutor({ address, language, save }) {
  const url = () => {
    const query = new URL(address, location.href).searchParams;
    query.set("language", language());
    return `${document.getElementById("panel-tutor")?.dataset.address}?${query}`;
  };
  beforeEachMessage(() => {
    findForm()?.setAttribute("action", url());
    return save();
  });
  // A hint about the candidate's own mistake reads the draft, too.
  beforeEachForm(async (form) => {
    if (!form.elements.namedItem("mistake")) return;
    const action = new URL(form.action);
    action.searchParams.set("language", language());
    form.action = action.href;
    await save();
  });
  return () => void (findForm() || load(url()));
}

/** What the candidate can read and has typed above the tutor. Their note comes after it, and stays here. */
function pageText() {
  const parts = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("main > :has(~ * > #tutor-fold)"));
  const shown = [...parts].filter((part) => part.checkVisibility());
  const typed = shown.flatMap((part) => [...part.querySelectorAll("textarea")]).filter((field) => field.checkVisibility());
  return [...shown.map((part) => part.innerText), ...typed.map((field) => field.value)].join("\n").slice(0, PAGE_CHARACTERS_MAX);
}

beforeEachMessage(() => {
  const form = findForm();
  if (form) form.page.value = pageText();
});

document.addEventListener(
  "toggle",
  async ({ target }) => {
    if (!(target instanceof HTMLDetailsElement) || target.id !== "tutor-fold" || !target.open || findForm()) return;
    await load(target.dataset.address ?? "");
    findForm()?.text.focus();
  },
  true,
);

document.addEventListener("click", ({ target }) => {
  const suggestion = target instanceof Element && target.closest("#tutor-panel [data-question]");
  if (suggestion && !findForm()?.dataset.busy) send(suggestion.textContent ?? "");
});

document.addEventListener("onsite:parts", (event) => {
  const parts = /** @type {CustomEvent<string[]>} */ (event).detail;
  if (parts.includes("talk-log") || parts.includes("tutor-panel")) findForm()?.scrollIntoView({ block: "nearest" });
  // Copying comes next, unless they've gone on typing.
  const question = findForm()?.text;
  if (parts.includes("talk-log") && question === document.activeElement && !question.value) document.getElementById("tutor-copy")?.focus();
});
