import assert from "node:assert/strict";
import { test } from "node:test";
import { EchoGate } from "../../../main/resources/onsite/static/voice/echo-gate.js";

const [SILENCE, ECHO, LOUD] = [0, 500, 5000];

/** A gate that has heard a quiet room, and then two seconds of the interviewer's echo. */
function calibratedGate() {
  const voice = {
    state: "stopped",
    isReading: () => voice.state === "reading",
    pauseReading: () => (voice.state = "paused"),
    resumeReading: () => (voice.state = "reading"),
    stopReading: () => (voice.state = "stopped"),
  };
  const gate = new EchoGate(voice);
  let began = 0;
  const hear = (level, blocks) =>
    Array.from({ length: blocks }).flatMap(() => gate.pass({ began: began++, samples: new Int16Array(1600).fill(level) }));
  const room = hear(SILENCE, 20);
  voice.state = "reading";
  const echo = hear(ECHO, 20);
  return { voice, hear, room, echo };
}

const countMuted = (blocks) => blocks.filter((block) => block.muted).length;

test("mutes the microphone only while the interviewer reads", () => {
  const { room, echo } = calibratedGate();
  assert.deepEqual([room.length, countMuted(room)], [20, 0]);
  assert.equal(countMuted(echo), 20);
});

test("a candidate who keeps talking stops the interviewer, and loses no audio", () => {
  const { voice, hear } = calibratedGate();
  const speech = hear(LOUD, 8);
  assert.equal(voice.state, "stopped");
  assert.deepEqual(speech.map((block) => block.began), [40, 41, 42, 43, 44, 45, 46, 47]);
  assert.equal(countMuted(speech), 0);
});

test("a cough only pauses the interviewer", () => {
  const { voice, hear } = calibratedGate();
  hear(LOUD, 2);
  assert.equal(voice.state, "paused");
  assert.equal(countMuted(hear(SILENCE, 14)), 16);
  assert.equal(voice.state, "reading");
});
