// A lesson's page: colors its code, and steps through its stories.
import { colorAll } from "../highlight.js";
import "../story.js";

colorAll();

/** @type {WeakMap<HTMLFormElement, () => Promise<void>>} */
const recorders = new WeakMap();

// A prediction replaces the parts of the page below it, so their forms are new.
document.addEventListener("submit", async (event) => {
  const form = event.target;
  if (!(form instanceof HTMLFormElement) || !form.matches(".watched-run")) return;
  event.preventDefault();
  const { makeWatch } = await import("../debugger/watch.js");
  const record = recorders.get(form) ?? makeWatch(form);
  recorders.set(form, record);
  await record();
});
