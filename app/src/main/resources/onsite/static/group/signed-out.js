// Tells a group's member when their sign-in has ended, whichever script's request finds that out. Load it first.
import { byId } from "../shared/dom.js";

const notice = byId("signed-out");
const link = /** @type {HTMLAnchorElement} */ (notice.querySelector("a"));
const here = () => location.pathname + location.search;

const send = fetch;
window.fetch = async (address, init) => {
  const response = await send(address, init);
  if (response.status === 401) {
    link.search = String(new URLSearchParams({ next: here() }));
    notice.hidden = false;
  } else if (response.headers.has("Onsite-Erasure")) {
    notice.hidden = true; // only this page's own member gets that header
  }
  return response;
};

let isChecking = false;
async function check() {
  if (isChecking) return;
  isChecking = true;
  await fetch("/account", { cache: "no-store" }).catch(() => {});
  isChecking = false;
}

// A WebSocket or an event stream doesn't say why it failed.
addEventListener("onsite:disconnected", check);
addEventListener("focus", () => notice.hidden || check());

// A form that leaves the page says where it came from and which fields were typed, for the page that rescues them.
addEventListener("formdata", (event) => {
  const { target, formData } = /** @type {FormDataEvent} */ (event);
  const form = /** @type {HTMLFormElement} */ (target);
  if (!formData.has("onsite-journal")) return; // early.js adds that to every POST
  const typed = [...form.elements].filter((field) => field.matches("textarea, input:not([type]), input[type=text], input[type=url]"));
  formData.set("onsite-page", here());
  formData.set("onsite-typed", typed.map((field) => field.getAttribute("name")).join(" "));
}, true);
