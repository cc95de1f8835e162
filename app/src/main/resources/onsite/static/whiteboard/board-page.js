// The whiteboard of an interview or the simulator, where a text area holds the design, and a draft saves it.
import { takeParts } from "../page.js";
import { byId } from "../shared/dom.js";
import { textAreaSource } from "./board-history.js";
import { keepSaved } from "../interview.js";
import { openDraft } from "../drafts/page-draft.js";
import { openWhiteboard } from "./whiteboard.js";

// The frame names the route for edits, and the parts of the page that follow the design.
const frame = /** @type {HTMLElement} */ (document.querySelector("[data-edits]"));
const field = /** @type {HTMLTextAreaElement} */ (byId("drawing"));
const shown = byId("whiteboard").dataset.text ?? "";
const { edits = "", updates = "", starter = shown, posted } = frame.dataset;
const hidden = [...frame.children].filter((each) => each instanceof HTMLInputElement);
const typedEarly = field.value === field.defaultValue ? null : field.value;

/** @type {ReturnType<typeof openWhiteboard> | undefined} */
let board;

const draft = openDraft("drawing", {
  starter,
  follow(text) {
    source.follow(text);
    board?.drawSoon(0);
  },
  replace,
  focus: () => byId("board").focus(),
  status: (status) => (status === "Not saved" ? status : board?.status() || status),
  onShow: () => board?.showState(),
});
const source = textAreaSource(field, draft);

/** @param {string} text */
function replace(text) {
  source.write(text);
  board?.drawSoon(0);
}

// A lesson's design replaces the draft. So does advice that was applied, unless the draft has changed during the run.
const isOvertaken = posted !== undefined && posted !== draft.text() && !("sent" in frame.dataset);
if (posted !== undefined && !isOvertaken && shown !== draft.text()) {
  draft.step();
  source.write(shown);
}
if (typedEarly !== null) source.write(typedEarly);

const opened = openWhiteboard({
  url: edits,
  source,
  drawing: draft.address,
  fields: Object.fromEntries(hidden.map(({ name, value }) => [name, value])),
  onChange: (html) => takeParts(html, updates.split(" ")),
  onStatus: draft.show,
});
board = opened;
if (isOvertaken) opened.notify("The design has changed since you started that run. Run it again.");
draft.show();

field.addEventListener("input", () => {
  draft.write(field.value);
  opened.drawSoon();
});
document.getElementById("start-over")?.addEventListener("click", () => {
  draft.step();
  replace(starter);
});
addEventListener("beforeunload", (event) => opened.status() && event.preventDefault());
keepSaved({ isSaved: () => opened.isSaved() && draft.isSaved(), save: () => opened.save().then(draft.save) });
