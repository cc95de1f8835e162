// Shows an editorial's code in place of the draft while it's stepped through. It has its own read-only editor, so
// nothing can reach the draft or its history.
import { makeEditor } from "../editor.js";
import { byId, html } from "../shared/dom.js";
import { makeStepMarks } from "./step-marks.js";

/** @typedef {{source: string, language: string, label: string}} Solution */

/** The inputs of the statement's examples. */
export const exampleInputs = () => [...document.querySelectorAll("#statement-text .example > pre[id]")].map((example) => example.textContent ?? "");

/** @param {(input: string) => void} onExample */
export function makeSolutionView(onExample) {
  const title = html("strong", {});
  const host = html("div", { class: "editor-host" });
  const pane = html("div", { id: "step-solution" }, html("p", {}, title, "Read-only. Your code is unchanged."), host);
  byId("editor").after(pane);
  const nonce = document.querySelector("meta[name=csp-nonce]")?.getAttribute("content");
  const options = { host, nonce, language: "text", text: "", keys: [], onChange: () => {}, locked: () => true, onDefinition: undefined };
  const editor = makeEditor(options);

  const inputs = exampleInputs();
  const buttons = inputs.map((input, i) => {
    const button = html("button", { type: "button", class: "small" }, `Example ${i + 1}`);
    button.addEventListener("click", () => onExample(input));
    return button;
  });
  const examples = html("div", { id: "step-examples", class: "row", role: "group", "aria-label": "Input for the solution" }, ...buttons);
  byId("panel-steps").prepend(examples);

  return {
    mark: makeStepMarks(editor.view),
    /** @type {(solution: Solution | undefined, input: string) => void} */
    load(solution, input) {
      examples.hidden = !solution;
      if (!solution) return;
      title.textContent = `Solution in ${solution.label}`;
      editor.speak(solution.language, solution.source);
      buttons.forEach((button, i) => (button.ariaPressed = String(inputs[i] === input)));
    },
  };
}
