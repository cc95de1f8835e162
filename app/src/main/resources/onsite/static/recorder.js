// Sends the candidate's voice to Onsite twice a second, as plain samples with their time.
export const NEEDS_HTTPS = "Browsers only allow the microphone over HTTPS, and this server uses plain HTTP.";

const BLOCK_MILLIS = 100;
const BLOCKS = 5; // browsers send at most 64 KB from a page that closes, and drafts need most of that
const LIVE_BLOCKS = 3; // somebody is waiting for a reply
const DRIFT_MAX = 700;
const JOINED_BLOCKS = 100;
const WAITING_MILLIS = 60_000;

/** How far Onsite's clock is ahead. It only differs if Onsite runs elsewhere, behind a tunnel. */
export function clockOffset(now) {
  const plausible = now > performance.timeOrigin - 2000 && now < Date.now() + 2000; // the answer may have been slow
  return plausible ? 0 : Number(now) - Date.now();
}

/**
 * @param gate gets each block, and returns those that are ready, which may be muted
 * @param isLive while it's true, Onsite transcribes at every pause
 * @param names returns those that the candidate is likely to say
 * @param onHeard gets what Onsite has heard then
 * @param onLevel gets the loudness, from 0 to 1
 * @param onTrouble gets a sentence, or "" when all is well again, and whether the recording is over
 */
export async function record(stream, { subject, offset, gate = (block) => [block], isLive = () => false, names = () => [], onHeard, onLevel = () => {}, onTrouble }) {
  const audio = new AudioContext();
  await audio.audioWorklet.addModule(new URL("./microphone.js", import.meta.url));
  const microphone = new AudioWorkletNode(audio, "microphone", { numberOfOutputs: 0, channelCount: 1, channelCountMode: "explicit" });
  // Higher tones would come back as noise at the lower rate.
  const filter = () => new BiquadFilterNode(audio, { type: "lowpass", frequency: Math.min(7500, audio.sampleRate / 2), Q: -3 });
  const source = audio.createMediaStreamSource(stream);
  source.connect(filter()).connect(filter()).connect(microphone);

  const waiting = [];
  const marks = new Set();
  let piece = null;
  let next = 0; // the time of the next sample
  let sending = Promise.resolve();
  let failing = false;
  let over = false;

  function post({ at, blocks, marked }, keepalive) {
    const query = new URLSearchParams([["at", at], ...marked.map((mark) => ["mark", mark]), ...names().map((name) => ["name", name])]);
    return fetch(`/speaking/${subject}/sound?${query}`, { method: "POST", body: new Blob(blocks), keepalive });
  }

  async function send() {
    while (waiting.length > 0) {
      const response = await post(waiting[0]).catch(() => null);
      if (!response || response.status === 503) {
        while (waiting[0]?.at < next - WAITING_MILLIS) waiting.shift();
        failing = true;
        return onTrouble("Onsite isn’t responding, so some of the recording may be lost.", false);
      }
      waiting.shift();
      if (failing) onTrouble("", (failing = false));
      if (!response.ok) {
        waiting.length = 0;
        close();
        onTrouble((await response.json().catch(() => ({}))).detail ?? `Onsite returned status ${response.status}.`, true);
      } else if (response.status === 200) {
        await response.json().then(onHeard, () => {}); // the next response repeats it
      }
    }
  }

  function cut() {
    if (isLive()) marks.add("live");
    const whole = { at: next || Date.now() + offset, blocks: [], ...piece, marked: [...marks] };
    piece = null;
    marks.clear();
    return whole;
  }

  function queue() {
    const whole = cut();
    const last = waiting.length > 1 && waiting.at(-1); // the first one may be on its way
    // A busy Onsite catches up with fewer, longer pieces.
    const follows = last && last.at + last.blocks.length * BLOCK_MILLIS === whole.at && `${last.marked}` === `${whole.marked}`;
    if (follows && last.blocks.length < JOINED_BLOCKS) last.blocks.push(...whole.blocks);
    else waiting.push(whole);
    return (sending = sending.then(send));
  }

  function add({ began, samples, muted = false }) {
    const jumped = Math.abs(began - next) > DRIFT_MAX; // as after the computer slept
    if (piece && (jumped || muted !== piece.muted)) queue();
    if (jumped) next = began;
    piece ??= { at: next, blocks: [], muted };
    if (!muted) piece.blocks.push(samples);
    next += BLOCK_MILLIS;
    onLevel(muted ? 0 : Math.sqrt(Math.max(...samples) / 32767));
    if (next - piece.at >= (isLive() ? LIVE_BLOCKS : BLOCKS) * BLOCK_MILLIS) queue();
  }

  microphone.port.onmessage = ({ data: { samples, ended } }) => gate({ began: ended - BLOCK_MILLIS + offset, samples }).forEach(add);

  // Even without sound, the page has to fetch what was said on the previous one.
  const isSuspended = () => audio.state === "suspended";
  const polling = setInterval(() => isSuspended() && isLive() && waiting.length === 0 && queue(), BLOCKS * BLOCK_MILLIS);

  function close() {
    if (over) return;
    clearInterval(polling);
    over = true;
    microphone.port.onmessage = null;
    removeEventListener("pagehide", leave);
    source.disconnect();
    audio.close();
  }

  function leave() {
    close();
    post(cut(), true).catch(() => {});
  }
  addEventListener("pagehide", leave);

  // A browser may hold back sound until somebody touches the page.
  for (const touch of ["pointerdown", "keydown"]) addEventListener(touch, () => over || audio.resume(), { once: true });

  return {
    isSuspended,
    mark: (mark) => marks.add(mark),
    /** Sends what it has now, and ends the turn. */
    async flush() {
      if (over) return;
      marks.add("flush");
      await queue();
    },
    async stop() {
      if (over) return;
      close();
      marks.add("last");
      await queue();
    },
  };
}
