// A submission's own page: waits for the verdict if it is not there yet.
import { fetchPage } from "./page.js";
import { colorAll } from "./highlight.js";
import { addEvidence, announce, follow, takeEvidence } from "./judging.js";
import { offerSteps } from "./debugger/step-buttons.js";
import "./story.js";

colorAll();
if (document.querySelector("[data-steps]")) offerSteps();

const { id, pending } = document.getElementById("result").dataset;
const tell = (words) => (document.querySelector("#result .gist").textContent = words);
if (pending) {
  follow(id, {
    onStep: (words) => pending === "verdict" && tell(words),
    onVerdict: async () => {
      takeEvidence(await fetchPage(location.href), ["result", "rated"]);
      announce();
    },
    onExplained: () => addEvidence(id, location.href, ["rated"]),
    onLoss: (_, words) => tell(words),
  });
}

document.addEventListener("click", (event) => {
  const input = event.target.closest?.("[data-step]")?.dataset.step;
  if (input) location.assign(`${document.getElementById("load").href}&step=${input}`);
  const at = event.target.closest?.("[data-line]");
  if (!at) return;
  const files = [...document.querySelectorAll(".numbered")];
  (files.find((file) => file.dataset.name === at.dataset.file) ?? files[0]).querySelector(".text").focus();
});
