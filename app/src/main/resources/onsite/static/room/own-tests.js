// Adds the candidate's tests to a coding round, in order. The form is free for the next test at once.
import { takeParts } from "../page.js";
import { byId } from "../shared/dom.js";
import { postForm } from "../shared/requests.js";

/** @returns {{isSaved: () => boolean, save: () => Promise<unknown>}} */
export function makeOwnTests() {
  const form = /** @type {HTMLFormElement} */ (byId("test-form"));
  const input = /** @type {HTMLTextAreaElement} */ (byId("test-input"));
  const expected = /** @type {HTMLInputElement} */ (byId("test-expected"));
  const trace = /** @type {HTMLTextAreaElement | null} */ (document.getElementById("test-trace"));
  const trouble = byId("test-trouble");
  let adding = Promise.resolve();
  let unsent = 0;

  /** @param {{item: string, input: string, expected: string, trace: string}} test */
  async function add(test) {
    try {
      takeParts(await postForm(form.action, new URLSearchParams(test)), ["test-list", "talk-log"]);
    } catch (error) {
      if (input.value || expected.value) trouble.append(`Couldn't add the test “${test.input}”, which expects “${test.expected}”. `);
      else [input.value, expected.value] = [test.input, test.expected];
      if (trace) trace.value = [test.trace, trace.value].filter(Boolean).join("\n");
      trouble.append(`${/** @type {Error} */ (error).message} `);
      trouble.hidden = false;
      byId("tests").setAttribute("open", "");
    } finally {
      unsent -= 1;
      if (unsent === 0) byId("test-state").textContent = "";
    }
  }

  form.addEventListener("submit", (event) => {
    event.preventDefault();
    event.stopPropagation(); // or page.js would send it, too
    const test = { item: String(new FormData(form).get("item")), input: input.value, expected: expected.value, trace: trace?.value ?? "" };
    form.reset();
    input.focus();
    trouble.hidden = true;
    trouble.textContent = "";
    byId("test-state").textContent = "Adding…";
    unsent += 1;
    adding = adding.then(() => add(test));
  });
  return { isSaved: () => unsent === 0, save: () => adding };
}
