// A clock that counts down, and a recording that only this page can play. Onsite transcribes it if it can.
import { say } from "./page.js";
import { localVoice, read, stopReading } from "./aloud.js";
import { NEEDS_HTTPS, clockOffset, record as transcribe } from "./recorder.js";

const byId = (id) => document.getElementById(id);
const SECONDS = Number(byId("rehearsal").dataset.seconds);
const start = byId("start");
const playback = byId("playback");
let ticking = 0;
let since = 0;
let recorder = null;
let transcriber = null;

byId("rehearsal").hidden = false;

function show(seconds) {
  const left = Math.abs(SECONDS - seconds);
  byId("clock").classList.toggle("over", seconds > SECONDS);
  byId("clock").querySelector(".time").textContent = `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}`;
}

function tick() {
  const seconds = Math.floor((performance.now() - since) / 1000);
  const wasOver = byId("clock").classList.contains("over");
  show(seconds);
  if (seconds > SECONDS && !wasOver) say("Time’s up");
}

function complain(text) {
  byId("trouble").textContent = text;
  byId("trouble").hidden = !text;
}

/** Empty on a page without a question. */
const hearing = byId("heard")
  ? import("./heard.js").then(async ({ shown, showHeard }) => {
      const { ready, now, recipient } = await shown;
      const setup = Object.assign(document.createElement("a"), { href: "/setup#models", textContent: "Get it in Setup" });
      byId("private").append(...(ready ? [` Onsite ${recipient ? `sends it to ${recipient} to be transcribed` : `transcribes it on ${document.querySelector("meta[name=member]") ? "your group's server" : "this computer"}`}, and only keeps the text.`] : [" A transcript needs the speech model. ", setup]));
      if (ready) byId("private").firstChild.data = "You can play the recording until you leave the page.";
      return { ready, offset: clockOffset(now), showHeard };
    })
  : {};

async function record() {
  const stream = await navigator.mediaDevices.getUserMedia({ audio: true });
  const { ready, offset } = await hearing;
  if (ready) {
    transcriber = await transcribe(stream, { subject: byId("heard").dataset.subject, offset, onTrouble: complain });
    transcriber.mark("fresh");
  }
  const pieces = [];
  const recording = new MediaRecorder(stream);
  recording.addEventListener("dataavailable", ({ data }) => pieces.push(data));
  recording.addEventListener("stop", () => {
    for (const track of stream.getTracks()) track.stop(); // turns the microphone off
    if (playback.src) URL.revokeObjectURL(playback.src);
    playback.src = URL.createObjectURL(new Blob(pieces, { type: recording.mimeType }));
    playback.hidden = false;
  });
  recording.start();
  return recording;
}

async function begin() {
  start.disabled = true;
  complain("");
  stopReading();
  playback.pause();
  playback.hidden = true;
  if (byId("record").checked) {
    try {
      recorder = await record();
    } catch {
      complain(isSecureContext ? "Onsite can’t use your microphone. Allow it in your browser, or practice without recording." : NEEDS_HTTPS);
    }
  }
  byId("record").disabled = true;
  start.disabled = false;
  start.textContent = "Stop";
  byId("read")?.setAttribute("aria-disabled", "true"); // the microphone would hear it
  since = performance.now();
  show(0);
  ticking = setInterval(tick, 250);
}

function end() {
  clearInterval(ticking);
  ticking = 0;
  transcriber?.stop().then(async () => (await hearing).showHeard());
  transcriber = null;
  recorder?.stop();
  recorder = null;
  byId("record").disabled = false;
  start.textContent = "Start again";
  byId("read")?.removeAttribute("aria-disabled");
  const minutes = document.querySelector("input[name=minutes]");
  minutes.value = Math.max(1, Math.round((performance.now() - since) / 60_000));
}

byId("record").addEventListener("change", ({ target }) => (byId("private").hidden = !target.checked));
start.addEventListener("click", () => (ticking ? end() : begin()));

if (byId("heard") && (await localVoice())) {
  const question = document.querySelector(".asked-aloud") ?? document.querySelector("h1");
  const button = Object.assign(document.createElement("button"), { id: "read", type: "button", className: "big", textContent: "Read it aloud" });
  button.addEventListener("click", () => ticking || read(question.innerText));
  start.before(button);
}
