// Has the server turn a PDF, DOCX or XLSX file into text. The server keeps no copy.

/** @typedef {{ text: string, note: string, sheets: string[] }} FileText */

let latest = 0;

/** Reads a text file in whatever encoding a spreadsheet saved it. @param {Uint8Array} bytes */
export function decode(bytes) {
  if ((bytes[0] === 0xff && bytes[1] === 0xfe) || (bytes[0] !== 0 && bytes[1] === 0)) return new TextDecoder("utf-16le").decode(bytes);
  if ((bytes[0] === 0xfe && bytes[1] === 0xff) || (bytes[0] === 0 && bytes[1] !== 0)) return new TextDecoder("utf-16be").decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/** Whether it's a zip or an old Office file. @param {File} file */
export async function isOfficeFile(file) {
  const start = new Uint8Array(await file.slice(0, 4).arrayBuffer()).join();
  return start === "80,75,3,4" || start === "208,207,17,224";
}

/**
 * @param {File} file
 * @param {DOMStringMap} settings
 * @param {string} sheet
 * @returns {Promise<FileText | string>} or why it can't be read
 */
async function convert(file, { address, fileBytesMax, fileTooLarge = "" }, sheet) {
  if (file.size > Number(fileBytesMax)) return fileTooLarge;
  try {
    const headers = { Accept: "application/json", "Content-Type": "application/octet-stream" };
    const response = await fetch(`${address}${sheet && `?${new URLSearchParams({ sheet })}`}`, { method: "POST", headers, body: file });
    const reply = await response.json();
    return response.ok ? reply : reply.detail;
  } catch {
    return "Onsite couldn’t read this file. Choose it again.";
  }
}

/**
 * @param {File} file
 * @param {HTMLElement} status from file-status.jte; shows a refusal, or what was left out
 * @param {(text: string) => void} take called again when someone chooses another sheet
 * @param {string} sheet
 */
export async function readFile(file, status, take, sheet = "") {
  const mine = ++latest;
  status.className = "hint-line";
  status.textContent = "Reading the file…";
  const read = await convert(file, status.dataset, sheet);
  if (mine !== latest) return;
  if (typeof read === "string") {
    status.className = "complaint";
    status.textContent = read;
    return;
  }
  take(read.text);
  status.textContent = read.note || "Check the text above before you go on.";
  for (const other of read.sheets.slice(1)) {
    const button = Object.assign(document.createElement("button"), { type: "button", className: "small", textContent: `Read “${other}” instead` });
    button.addEventListener("click", async () => {
      status.focus();
      await readFile(file, status, take, other);
    });
    status.append(" ", button);
  }
}

/** Drops an earlier file's message, and its text if that's still on the way. @param {HTMLElement} status */
export function forgetFile(status) {
  latest++;
  status.replaceChildren();
}
