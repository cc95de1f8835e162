// Narrows a guided round's prepared questions to those that have the most of the words in the search field.
document.addEventListener("input", ({ target }) => {
  if (!(target instanceof HTMLInputElement) || target.id !== "fact-search") return;
  const wanted = target.value.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const items = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("#fact-list [data-words]")]);
  const scores = items.map((item) => wanted.filter((word) => item.dataset.words?.toLowerCase().includes(word)).length);
  const best = Math.max(wanted.length ? 1 : 0, ...scores);
  items.forEach((item, i) => (item.hidden = scores[i] < best));
  document.getElementById("no-fact")?.toggleAttribute("hidden", scores.includes(best));
});
