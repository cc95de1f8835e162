// Keeps the interviewer's voice out of the recording, and lets the candidate interrupt it.
// Echo cancellation often misses the system's voices, so the microphone is muted while one reads. If it gets much
// louder than the echo so far, the voice pauses. A sound that goes on after that is the candidate.

// Durations are in blocks of 100 ms.
const ECHO_TAIL = 4;
const CALIBRATION = 12;
const ONSET = 2;
const PROBE = 10;
const HISTORY = 100;

const FRAME_SAMPLES = 160;
const VOICE_LEVEL_MIN = 250;
const ABOVE_ECHO = 2;
const ABOVE_ROOM = 3;

/** @typedef {{ began: number, samples: Int16Array, muted?: boolean }} Block */

/**
 * @param {number[]} values
 * @param {number} share
 */
const percentile = (values, share) => [...values].sort((a, b) => a - b)[Math.floor(values.length * share)] ?? 0;

/**
 * The median loudness, which a keystroke is too short to raise.
 * @param {Block} block
 */
function level({ samples }) {
  const frames = [];
  for (let at = 0; at < samples.length; at += FRAME_SAMPLES) {
    frames.push(Math.hypot(...samples.subarray(at, at + FRAME_SAMPLES)) / Math.sqrt(FRAME_SAMPLES));
  }
  return percentile(frames, 0.5);
}

/** @param {Block[]} blocks */
const mute = (blocks) => blocks.map((block) => ({ ...block, muted: true }));

export class EchoGate {
  /** @type {number[]} */
  #room = [];
  /** @type {number[]} */
  #echo = [];
  /** @type {Block[]} */
  #held = [];
  #tail = 0;
  #falseAlarm = 0;
  #voice;

  /** @param {{ isReading(): boolean, pauseReading(): void, resumeReading(): void, stopReading(): void }} voice */
  constructor(voice) {
    this.#voice = voice;
  }

  /** Whether the interviewer has the floor. */
  get isClosed() {
    return this.#tail > 0 || this.#voice.isReading();
  }

  get #voiceLevel() {
    return Math.max(VOICE_LEVEL_MIN, ABOVE_ROOM * percentile(this.#room, 0.1));
  }

  /**
   * Every block comes out once, in order, but some come out late.
   * @param {Block} block
   * @returns {Block[]}
   */
  pass(block) {
    this.#room = [...this.#room, level(block)].slice(-HISTORY);
    if (this.#held.length >= ONSET) return this.#probe(block);
    if (this.isClosed) return this.#watch(block);
    this.#falseAlarm = 0;
    return [...mute(this.#held.splice(0)), block];
  }

  /** @param {Block} block */
  #watch(block) {
    const reading = this.#voice.isReading();
    this.#tail = reading ? ECHO_TAIL : this.#tail - 1;
    this.#held.push(block);
    const threshold = Math.max(this.#voiceLevel, ABOVE_ECHO * Math.max(this.#falseAlarm, percentile(this.#echo, 0.9)));
    if (this.#echo.length >= CALIBRATION && level(block) > threshold) {
      if (this.#held.length === ONSET) this.#voice.pauseReading();
      return [];
    }
    if (reading) this.#echo = [...this.#echo, ...this.#held.map(level)].slice(-HISTORY);
    return mute(this.#held.splice(0));
  }

  /** @param {Block} block */
  #probe(block) {
    this.#voice.pauseReading(); // another reply may have arrived
    this.#held.push(block);
    const afterEcho = this.#held.slice(ONSET + ECHO_TAIL);
    if (afterEcho.filter((each) => level(each) > this.#voiceLevel).length >= ONSET) {
      this.#voice.stopReading();
      this.#tail = 0;
      return this.#held.splice(0);
    }
    if (afterEcho.length < PROBE) return [];
    this.#falseAlarm = Math.max(...this.#held.map(level));
    this.#voice.resumeReading();
    return mute(this.#held.splice(0));
  }
}
