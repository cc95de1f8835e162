// Offers the local models in the first round. The page only has a place for that if this person may install them.
import { keep, kept, takeParts } from "../page.js";
import { fetchPage } from "../shared/requests.js";

const OFFERED_IN = "onsite.models-offered";

export const findOffer = () => document.getElementById("model-offer");

export async function showOffer() {
  if (!findOffer()) return;
  takeParts(await fetchPage("/setup/models/offer").catch(() => ""), ["model-offer"]);
}

/** @param {string} round */
export function offerInFirstRound(round) {
  if ((kept(OFFERED_IN) ?? round) !== round) return;
  keep(OFFERED_IN, round);
  showOffer();
}

document.addEventListener("click", ({ target }) => {
  if (target !== document.getElementById("offer-dismiss")) return;
  keep(OFFERED_IN, "dismissed");
  findOffer()?.setAttribute("hidden", "");
  document.getElementById("voice-switch")?.focus();
});
