// Asks the server for compile errors after a pause in typing. One request is under way at most.
import { postJson } from "../shared/requests.js";
import { onPreference, preferences } from "./preferences.js";

const PAUSE_MILLIS = 900;
const BUSY_MILLIS = 5_000;

/**
 * @param {{exercise: any, language: () => string, files: any, onClean: () => void}} parts
 *   `onClean` is called when the code compiles
 * @returns {() => void} to be called after each edit
 */
export function makeChecks({ exercise, language, files, onClean }) {
  let timer = 0;
  let asking = false;
  const code = () => JSON.stringify({ problem: exercise.id, language: language(), ...files.body() });

  function soon(millis = PAUSE_MILLIS) {
    clearTimeout(timer);
    timer = setTimeout(check, millis);
  }

  async function check() {
    const isEmpty = Object.values(files.all()).every((text) => !text.trim());
    const isJudgeable = exercise.languages[language()].available && !isEmpty && new Blob([files.text()]).size <= exercise.sourceBytesMax;
    if (exercise.round || !preferences().errors || !isJudgeable) return;
    if (asking || document.querySelector("#progress:not([hidden])")) return soon();
    const body = code();
    asking = true;
    const answer = await postJson("/api/v1/checks", body)
      .then((response) => response.json())
      .catch(() => ({})); // the next save reports that the server is down
    asking = false;
    if (body !== code() || !preferences().errors) return;
    if (answer.busy) soon(BUSY_MILLIS);
    if (!answer.errors) return;
    files.flag(answer.errors.map((/** @type {any} */ error) => ({ ...error, severity: "error", text: error.message })));
    if (answer.errors.length === 0) onClean();
  }

  onPreference("errors", () => (files.flag([]), soon(0)));
  return () => soon();
}
