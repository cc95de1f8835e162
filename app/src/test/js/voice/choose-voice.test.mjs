import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseVoice } from "../../../main/resources/onsite/static/voice/choose-voice.js";

const voice = (name, isDefault, localService = true) => ({ name, lang: "en-US", localService, default: isDefault });

test("trusts the default only if one voice has it", () => {
  assert.equal(chooseVoice([voice("Albert", true), voice("Bad News", true), voice("Samantha", true)], false).name, "Samantha");
  assert.equal(chooseVoice([voice("Samantha", false), voice("Karen", true)], false).name, "Karen");
});

test("takes an online voice only with a yes, and only if there's no other", () => {
  const online = voice("Google US English", true, false);
  assert.equal(chooseVoice([online], false), undefined);
  assert.equal(chooseVoice([online], true), online);
  assert.equal(chooseVoice([online, voice("Fred", false)], true).name, "Fred");
});
