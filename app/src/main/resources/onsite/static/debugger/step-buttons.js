// Puts "Step through" beside each whole input of a result. editor.css shows it only inside data-steps="on".
import { html, svg } from "../shared/dom.js";

function addButtons() {
  for (const take of document.querySelectorAll("#result :not(.input-actions) > [data-take]")) {
    const icon = svg("svg", { class: "icon", viewBox: "0 0 24 24", fill: "none", stroke: "currentColor", "stroke-width": 2, "aria-hidden": "true" }, svg("path", { d: "M5 12h14M12 5l7 7-7 7" }));
    const label = take.getAttribute("aria-label")?.replace("Use as input", "Step through");
    const button = html("button", { type: "button", class: "small", "data-step": take.getAttribute("data-take") ?? "", "aria-label": label }, icon, "Step through");
    const actions = html("span", { class: "input-actions" }, button);
    take.replaceWith(actions);
    actions.append(take);
    if (actions.matches("#evidence > section > *")) actions.parentElement?.append(html("p", { class: "hint-line no-steps" }, "Onsite can't step through code in this language."));
  }
}

/** Adds the buttons to this result, and to each one that replaces it. */
export function offerSteps() {
  document.addEventListener("onsite:parts", addButtons);
  addButtons();
}
