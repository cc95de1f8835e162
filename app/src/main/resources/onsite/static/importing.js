// Sends the chosen file as it is. The server keeps no copy, so a choice sends it again.
import { takeParts } from "./page.js";

const byId = (id) => document.getElementById(id);

document.addEventListener("submit", async (event) => {
  const form = event.target;
  if (form.id !== "importing" && form.id !== "imported") return;
  event.preventDefault();
  const trouble = byId("trouble");
  trouble.hidden = true;
  const { files: [file], dataset: limits } = byId("file");
  const isPackage = /\.(apkg|colpkg)$/i.test(file.name);
  if (file.size > Number(isPackage ? limits.packageBytesMax : limits.bytesMax)) {
    trouble.textContent = isPackage ? limits.packageTooLarge : limits.tooLarge;
    trouble.hidden = false;
    return;
  }
  const query = new URLSearchParams(new FormData(form));
  query.set("name", file.name);
  event.submitter.disabled = true;
  try {
    const response = await fetch(`/import?${query}`, {
      method: "POST",
      headers: { Accept: "text/html", "Content-Type": "application/octet-stream" },
      body: file,
    });
    if (!response.ok && response.status !== 422) throw new Error(`Onsite returned status ${response.status}`);
    takeParts(await response.text(), ["imported"]);
    byId("imported").focus();
  } catch {
    trouble.textContent = "Onsite couldn’t import this file. If you changed it, choose it again.";
    trouble.hidden = false;
  } finally {
    event.submitter.disabled = false;
  }
});
