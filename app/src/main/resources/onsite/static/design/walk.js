// Lets the candidate click a request's route together: while its form is open, two clicks on the board add a step.

const BOARD_CLIENTS = "@clients";

/** @type {HTMLFormElement | null} */
let walking = null;
let hasCaller = false;

/**
 * @param {Element} row
 * @param {string} name
 */
const select = (row, name) => /** @type {HTMLSelectElement} */ (row.querySelector(`[name=${name}]`));

/**
 * Returns the last row if it's still empty, and otherwise adds one.
 * @param {HTMLFormElement} form
 */
function emptyRow(form) {
  const last = /** @type {HTMLElement} */ (form.querySelector("li:last-child"));
  if (!select(last, "to").value.trim()) return last;
  const row = /** @type {HTMLElement} */ (last.cloneNode(true));
  const reply = /** @type {HTMLInputElement} */ (row.querySelector("[name=reply]"));
  reply.checked = false;
  reply.value = String(form.querySelectorAll("li").length + 1);
  select(row, "from").value = select(last, "to").value;
  select(row, "does").selectedIndex = 0;
  select(row, "to").selectedIndex = 0;
  last.after(row);
  return row;
}

document.addEventListener(
  "toggle",
  (event) => {
    const fold = /** @type {HTMLDetailsElement} */ (event.target);
    const form = /** @type {HTMLFormElement | null} */ (fold.querySelector(":scope > form.walk"));
    if (form && (fold.open || form === walking)) {
      walking = fold.open ? form : null;
      hasCaller = false;
    }
  },
  true,
);

document.addEventListener("click", (event) => {
  const form = /** @type {Element} */ (event.target).closest("[data-add-step]")?.closest("form");
  if (form) select(emptyRow(form), "to").focus();
});

document.addEventListener("board-part", (event) => {
  if (!walking?.isConnected) return;
  const { name } = /** @type {CustomEvent<{name: string}>} */ (event).detail;
  const field = select(emptyRow(walking), hasCaller ? "to" : "from");
  const option = name === BOARD_CLIENTS && !hasCaller ? field.options[0] : [...field.options].find((each) => each.value === name);
  if (!option) return;
  option.selected = true;
  field.scrollIntoView({ block: "nearest" });
  hasCaller = !hasCaller;
});
