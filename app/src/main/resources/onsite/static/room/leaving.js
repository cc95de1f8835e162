// A form that leaves a round waits until the latest text is saved, because a round that is over saves nothing.

/**
 * @param {{isSaved: () => boolean, save: () => Promise<unknown>}[]} texts `save` resolves when saving has succeeded or failed
 * @param {HTMLElement} warning shown instead of ending the round if saving failed. The next click ends the round anyway
 */
export function saveBeforeLeaving(texts, warning) {
  const isSaved = () => texts.every((text) => text.isSaved());
  document.addEventListener("submit", async (event) => {
    const form = /** @type {HTMLFormElement} */ (event.target);
    const submitter = /** @type {HTMLButtonElement | null} */ (event.submitter);
    if (event.defaultPrevented || form.dataset.parts || form.method === "dialog" || isSaved()) return;
    event.preventDefault();
    const isWarned = !warning.hidden;
    await Promise.all(texts.map(({ save }) => save()));
    if (form.action.endsWith("/end") && !isSaved() && !isWarned) {
      warning.textContent = "Your latest changes aren't saved. If you end the round now, you may lose them.";
      warning.hidden = false;
      return;
    }
    // submit() doesn't send the button's value.
    if (submitter?.name) form.append(Object.assign(document.createElement("input"), { type: "hidden", name: submitter.name, value: submitter.value }));
    form.submit();
  });
}
