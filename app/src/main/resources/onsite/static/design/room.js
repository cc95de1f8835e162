// A design interview: the whiteboard, and the notes that the candidate can correct.
import "../whiteboard/board-page.js";
import "./walk.js";

// An estimate freezes once a simulation has shown the load.
document.addEventListener("onsite:parts", () => {
  for (const output of document.querySelectorAll("output[data-frozen]")) {
    output.closest("form")?.querySelector("textarea")?.setAttribute("readonly", "");
  }
});
