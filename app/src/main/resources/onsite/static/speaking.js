// The switch in an interview room. Hands-free, the candidate and the interviewer talk aloud. In a room without a
// message box, or with a friend as the interviewer, it only records. It stays on for every page of the round.
import { fetchPage, tabStore } from "./page.js";
import * as voice from "./aloud.js";
import { EchoGate } from "./voice/echo-gate.js";
import { HandsFree } from "./voice/hands-free.js";
import { ownNames } from "./voice/own-names.js";
import { findOffer, showOffer } from "./room/model-offer.js";
import { NEEDS_HTTPS, clockOffset, record } from "./recorder.js";
import { findForm, stayQuietWhile } from "./room/talk.js";

const byId = (id) => document.getElementById(id);
const bar = byId("voice");
const { subject } = bar.dataset;
const SWITCHED_ON = `recording.${subject}`;
const READ = `read.${subject}`;
const LINES_READ_MAX = 3;

const controls = () => fetchPage("/speaking/controls").catch(() => "");
bar.innerHTML = await controls();
const toggle = byId("voice-switch");
const offset = clockOffset(toggle?.dataset.now);
const hasFriend = () => byId("presence")?.hidden === false;
const isLive = () => findForm() !== null && !hasFriend();
const handsFree = toggle && new HandsFree((id) => recorder?.mark(id));
let stream = null;
let recorder = null;
let gate = null;
let hasVoice = true;
let switching = Promise.resolve();
let leaving = false;

function tell(text) {
  if (byId("voice-state").textContent !== text) byId("voice-state").textContent = text;
}

let code = ""; // an editor only draws the lines in view

function namesOnPage() {
  const boxes = [...document.querySelectorAll("#whiteboard [data-component]")].map((box) => box.dataset.component);
  const shown = [...document.querySelectorAll(".cm-content[contenteditable=true] .cm-line")].map((line) => line.textContent);
  return ownNames(boxes, code || shown.join("\n"));
}

function usualState() {
  const audio = toggle.dataset.recipient ? `Your audio goes to ${toggle.dataset.recipient}.` : "";
  if (!isLive()) return `Recording for your debrief. ${audio}`.trim();
  if (recorder.isSuspended()) return "Click anywhere, so that your browser lets Onsite listen.";
  if (hasVoice) return `Just talk. ${audio || "No audio leaves Onsite."}`;
  const remedy = voice.canUseOnlineVoice() ? "" : " Install one in your system's speech settings; on Linux, that's speech-dispatcher and espeak-ng.";
  return `Just talk. Replies are text only: your browser has no local English voice.${remedy} ${audio}`.trim();
}

function show() {
  bar.toggleAttribute("data-on", recorder !== null);
  byId("voice-level").hidden = !recorder;
  byId("voice-name").textContent = isLive() ? "Hands-free" : "Record";
}

function onHeard(heard) {
  if (!recorder) return;
  handsFree.hear(heard);
  const fallback = heard.trouble && `${heard.trouble} The built-in model is listening instead.`;
  tell(heard.failed ? `Onsite couldn’t transcribe that, so say it again or type it. ${heard.trouble}`.trim() : fallback || usualState());
  readNews();
}

async function start() {
  if (recorder) return;
  if (!isSecureContext) return fail(NEEDS_HTTPS);
  // The model may have arrived since this page was loaded.
  if (!toggle.dataset.ready && !(await controls()).includes("data-ready")) {
    fail(findOffer() ? "Onsite needs the speech model to hear you." : "Onsite can’t hear you until an administrator installs the speech model.");
    return showOffer();
  }
  try {
    stream = await navigator.mediaDevices.getUserMedia({ audio: true });
    stream.getTracks()[0].onended = () => fail("Your microphone was disconnected, so the recording has stopped.");
    gate = new EchoGate(voice);
    recorder = await record(stream, {
      subject,
      offset,
      gate: (block) => gate.pass(block),
      isLive,
      names: namesOnPage,
      onHeard,
      onLevel: (level) => (byId("voice-level").value = level || 0),
      onTrouble: (text, over) => (over ? fail(text) : recorder && tell(text || usualState())),
    });
    findOffer()?.setAttribute("hidden", "");
    show();
    tell(usualState());
  } catch (error) {
    fail(error.name === "NotFoundError" ? "Your browser can’t find a microphone." : "Onsite can’t use your microphone. Allow it in your browser, and try again.");
  }
}

function releaseMicrophone() {
  for (const track of stream?.getTracks() ?? []) track.stop();
}

function stopRecording(text) {
  releaseMicrophone();
  recorder?.stop();
  stream = recorder = null;
  handsFree.rest();
  show();
  tell(text);
}

/** Hands-free stays on without a microphone, because the interviewer can still speak. */
function fail(text) {
  stopRecording(text);
  if (isLive()) return;
  toggle.checked = false;
  tabStore.remove(SWITCHED_ON);
}

async function finishSpeaking() {
  releaseMicrophone();
  if (recorder && isLive()) await handsFree.settle(recorder.flush);
  stopRecording(recorder ? "Your microphone is off." : "");
}

function followSwitch() {
  if (toggle.checked) {
    tabStore.set(SWITCHED_ON, "true");
  } else {
    tabStore.remove(SWITCHED_ON);
    tabStore.remove(READ);
    voice.stopReading();
  }
  switching = switching.then(toggle.checked ? start : finishSpeaking).then(readNews);
}

function resume() {
  stopRecording("");
  toggle.checked = tabStore.get(SWITCHED_ON) !== null;
  followSwitch();
}

/** Holds back a form that loads another page, so that the last words still belong to this question. */
async function finishBeforeLeaving(event) {
  const { target: form, submitter } = event;
  const stays = form.matches("[data-parts], [data-talk], [data-ask], #voice form") || (submitter?.formMethod || form.method) === "dialog";
  if (stays || !recorder || !(handsFree.isBusy || leaving)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  if (leaving) return;
  leaving = true;
  await finishSpeaking();
  leaving = false;
  // The reply may have replaced the form, and a detached one can't be sent.
  if (!form.isConnected) document.body.append(Object.assign(form, { hidden: true }));
  form.requestSubmit(submitter);
  followSwitch(); // in case the page stays after all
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

/** Reads what the interviewer has said since the last time, once the candidate has finished. */
async function readNews() {
  if (!toggle.checked || hasFriend() || handsFree.speaking || leaving) return;
  const said = [...document.querySelectorAll("#talk-log > div:not(.me, #arriving) .prose")].map((line) => line.textContent.trim());
  const before = parseInt(tabStore.get(READ));
  const latest = `${said.length} ${said.at(-1)}`;
  if (said.length === 0 || tabStore.get(READ) === latest) return;
  tabStore.set(READ, latest, { isCopy: true });
  const news = said.slice(before < said.length ? Math.max(before, said.length - LINES_READ_MAX) : -1);
  hasVoice = await voice.readNext(news.join("\n"));
  byId("voice-online").hidden = hasVoice || !voice.canUseOnlineVoice();
  if (!toggle.checked) voice.stopReading();
}

function useOnlineVoice() {
  voice.allowOnlineVoice();
  tabStore.remove(READ);
  readNews();
}

if (toggle) {
  toggle.addEventListener("change", followSwitch);
  byId("voice-online").addEventListener("click", useOnlineVoice);
  addEventListener("pageshow", ({ persisted }) => persisted && resume());
  addEventListener("submit", finishBeforeLeaving, true);
  stayQuietWhile(() => recorder !== null && isLive() && (handsFree.isBusy || gate.isClosed));
  resume();

  const typed = () => recorder?.mark("typed");
  document.addEventListener("input", ({ target }) => bar.contains(target) || typed());
  document.addEventListener("click", ({ target }) => target.closest(".interview-desk :is(a, button, [data-component])") && typed());
  document.addEventListener("onsite:code", ({ detail: { before, text, starter } }) => {
    typed();
    code = text;
    if (recorder && hasOwnCode(text, starter) && !hasOwnCode(before, starter)) recorder.mark("code");
  });

  document.addEventListener("onsite:parts", ({ detail }) => {
    if (!isLive()) handsFree.rest();
    show();
    if (detail.includes("talk-log")) readNews();
    if (detail.includes("model-offer") && findOffer().dataset.complete) followSwitch();
  });
}
