// The bar in an interview room: it records the round, and reads the interviewer's words aloud.
// A tab that records goes on by itself on every page of the round, and after a reload.
import { fetchPage, keep, kept } from "./page.js";
import { NO_VOICE, isReading, read, stopReading } from "./aloud.js";
import { NEEDS_HTTPS, clockOffset, record } from "./recorder.js";

const byId = (id) => document.getElementById(id);
const bar = byId("voice");
const { subject } = bar.dataset;
const RECORDING = `onsite.recording.${subject}`;
const READ = `onsite.read.${subject}`;
const ALOUD = "onsite.aloud";
const ON = "Recording locally. Your interviewer only answers what you type.";

const controls = () => fetchPage("/speaking/controls").catch(() => "");
bar.innerHTML = await controls();
const button = byId("voice-record");
const tell = (text) => (byId("voice-state").textContent = text);
const offset = clockOffset(button?.dataset.now);
let stream = null;
let recorder = null;
let busy = false;

function show(on, text) {
  if (!on) {
    for (const track of stream?.getTracks() ?? []) track.stop(); // turns the microphone off
    stream = recorder = null;
  }
  bar.toggleAttribute("data-on", on);
  button.querySelector("span").textContent = on ? "Stop recording" : "Record";
  byId("voice-level").hidden = !on;
  tell(text);
}

async function start() {
  if (!isSecureContext) return tell(NEEDS_HTTPS);
  // The model may have arrived since this page was loaded.
  if (!button.dataset.ready && !(await controls()).includes("data-ready")) {
    byId("voice-state").replaceChildren(byId("voice-missing").content.cloneNode(true));
    return;
  }
  try {
    stream = await navigator.mediaDevices.getUserMedia({ audio: true });
    stream.getTracks()[0].onended = () => stop("Your microphone was disconnected, so the recording has stopped.");
    recorder = await record(stream, {
      subject,
      offset,
      isMuted: isReading,
      onLevel: (level) => (byId("voice-level").value = level || 0),
      onTrouble: (text, over) => (over ? stop(text) : recorder && tell(text || ON)),
    });
    sessionStorage.setItem(RECORDING, "true");
    show(true, ON);
  } catch (error) {
    stop(error.name === "NotFoundError" ? "Your browser can’t find a microphone." : "Onsite can’t use your microphone. Allow it in your browser, and try again.");
  }
}

function stop(text) {
  sessionStorage.removeItem(RECORDING);
  recorder?.stop();
  show(false, text);
}

async function toggle() {
  if (busy) return;
  busy = true;
  await (recorder ? stop("Stopped. The debrief will have what you’ve recorded.") : start());
  busy = false;
}

function resume() {
  show(false, "");
  if (sessionStorage.getItem(RECORDING)) toggle();
}

/** Lines of code, without comments: notes and examples aren't code yet. */
const lines = (text) =>
  text
    .replace(/\/\*[^]*?(\*\/|$)|("""|''')[^]*?(\2|$)|(\/\/|#).*/g, "")
    .split("\n")
    .map((line) => line.replace(/\s/g, ""));

function hasOwnCode(text, starter) {
  const given = lines(starter);
  return lines(text).some((line) => /\w.*[=(:;[]|^return./.test(line) && !given.some((each) => each.includes(line)));
}

/** Reads what the interviewer has said since the last time. */
async function readNews() {
  if (!byId("voice-aloud").checked) return;
  const said = [...document.querySelectorAll("#talk-log > div:not(.me) .prose")].map((line) => line.innerText.trim());
  const before = parseInt(sessionStorage.getItem(READ));
  const latest = `${said.length} ${said.at(-1)}`;
  if (said.length === 0 || sessionStorage.getItem(READ) === latest) return;
  sessionStorage.setItem(READ, latest);
  if (await read(said.slice(before < said.length ? Math.max(before, said.length - 3) : -1).join("\n"))) return;
  byId("voice-aloud").checked = false;
  keep(ALOUD, null);
  tell(NO_VOICE);
}

if (button) {
  button.addEventListener("click", toggle);
  addEventListener("pageshow", ({ persisted }) => persisted && resume());
  resume();

  const typed = () => recorder?.mark("typed");
  document.addEventListener("input", ({ target }) => bar.contains(target) || typed());
  document.addEventListener("click", ({ target }) => target.closest(".interview-desk :is(a, button, [data-component])") && typed());
  document.addEventListener("onsite:code", ({ detail: { before, text, starter } }) => {
    typed();
    if (recorder && hasOwnCode(text, starter) && !hasOwnCode(before, starter)) recorder.mark("code");
  });

  byId("voice-aloud").checked = kept(ALOUD) !== null;
  byId("voice-aloud").addEventListener("change", ({ target }) => {
    keep(ALOUD, target.checked ? "true" : null);
    sessionStorage.removeItem(READ);
    stopReading();
    readNews();
  });
  document.addEventListener("onsite:parts", ({ detail }) => detail.includes("talk-log") && readNews());
  readNews();
}
