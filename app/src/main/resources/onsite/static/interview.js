// A system design interview, and the simulator: clocks, and text that's used as soon as it's typed.
import { fetchPage, takeParts } from "./page.js";
import { showWaiting, tickClocks } from "./live.js";
import { draftField } from "./drafts/page-draft.js";
import { beforeEachMessage } from "./room/talk.js";

const byId = (id) => document.getElementById(id);

tickClocks();

/** @type {import("./room/room.js").SavedText[]} */
const texts = [];

/** @param {import("./room/room.js").SavedText} text is saved before each message, and before a form leaves the page */
export function keepSaved(text) {
  texts.push(text);
}

// What people type counts without a click. An estimate's result follows each save.
let updating = Promise.resolve();
function update(parts) {
  updating = updating.then(() => fetchPage(location.pathname)).then((html) => takeParts(html, parts), () => {});
}
for (const field of document.querySelectorAll("textarea[data-drafted]")) {
  const parts = field.dataset.updates?.split(" ");
  const draft = draftField(field, { onSaved: () => parts && update(parts) });
  keepSaved(draft);
  // An estimate from the conversation appears in its field, unless somebody is typing there.
  document.addEventListener("onsite:parts", () => {
    if (parts && byId(parts[0]).dataset.text !== draft.text()) draft.lookAgain({ expected: true });
  });
}

document.addEventListener("submit", (event) => {
  const { ask } = event.target.dataset;
  if (!ask) return;
  event.preventDefault();
  byId(ask).showModal();
});

showWaiting();
const staysOnPage = (form) => Boolean(form.dataset.parts || form.dataset.ask || form.method === "dialog" || form.closest("#talk-log, #message, #whiteboard"));
// A message belongs to the question that was open, so moving on waits until the interviewer has heard it.
document.addEventListener(
  "submit",
  (event) => {
    const saying = byId("message");
    if (staysOnPage(event.target) || !saying?.dataset.busy) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    const { target, submitter } = event;
    new MutationObserver((_, observer) => {
      observer.disconnect();
      // The reply may have replaced the form, and a detached one can't be sent.
      if (!target.isConnected) document.body.append(Object.assign(target, { hidden: true }));
      target.requestSubmit(submitter);
    }).observe(saying, { attributeFilter: ["data-busy"] });
  },
  true,
);
// What was typed a moment ago counts before the interviewer replies, or the interview moves on.
const isSaved = () => texts.every((text) => text.isSaved());
const saveAll = () => Promise.all(texts.map((text) => text.save())).then(() => updating);
beforeEachMessage(saveAll);
let isResubmitting = false;
let warned = null;
document.addEventListener(
  "submit",
  async (event) => {
    const form = event.target;
    if (staysOnPage(form) || isSaved() || isResubmitting) return;
    event.preventDefault();
    await saveAll();
    if (!isSaved() && warned?.form !== form) return warnOnce(form);
    if (!form.isConnected) document.body.append(Object.assign(form, { hidden: true }));
    if (event.submitter && !event.submitter.isConnected) form.append(Object.assign(event.submitter, { hidden: true }));
    await new Promise((resolve) => setTimeout(resolve)); // a form ignores requestSubmit() during its own submit event
    isResubmitting = true;
    form.requestSubmit(event.submitter);
    isResubmitting = false;
  },
  true,
);

/** The next click on the same form goes on anyway, so that a text that the server refuses can't block the interview. */
function warnOnce(form) {
  warned?.line.remove();
  const textContent = "Your latest changes aren't saved yet. Wait a moment, or click again to go on without them.";
  warned = { form, line: Object.assign(document.createElement("p"), { className: "notice warn", role: "alert", textContent }) };
  const bar = form.closest(".actions");
  if (bar) bar.prepend(warned.line);
  else (form.closest(".row") ?? form).before(warned.line);
  warned.line.scrollIntoView({ block: "nearest" });
  const watch = setInterval(() => {
    if (!isSaved()) return;
    clearInterval(watch);
    warned?.line.remove();
    warned = null;
  }, 500);
}
