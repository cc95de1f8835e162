// Offers the local models to somebody who turns on hands-free without them.
// The page only has a place for that if this person may install them.
import { takeParts } from "../page.js";
import { fetchPage } from "../shared/requests.js";

export const findOffer = () => document.getElementById("model-offer");

export async function showOffer() {
  if (!findOffer()) return;
  takeParts(await fetchPage("/setup/models/offer").catch(() => ""), ["model-offer"]);
}

document.addEventListener("click", ({ target }) => {
  if (target !== document.getElementById("offer-dismiss")) return;
  findOffer()?.setAttribute("hidden", "");
  document.getElementById("voice-switch")?.focus();
});
