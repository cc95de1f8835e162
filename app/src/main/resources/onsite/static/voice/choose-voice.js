// Picks the voice that reads the interviewer's lines.
const PLEASANT = /^(Samantha|Daniel|Microsoft|Google US)/;

/**
 * Prefers a voice on this computer.
 * @template {{ name: string, lang: string, localService: boolean, default: boolean }} Voice
 * @param {Voice[]} all
 * @param {boolean} mayBeOnline
 * @returns {Voice | undefined}
 */
export function chooseVoice(all, mayBeOnline) {
  const english = all.filter((voice) => voice.lang.startsWith("en"));
  const local = english.filter((voice) => voice.localService);
  const voices = local.length > 0 || !mayBeOnline ? local : english;
  // Safari calls every voice the default, even its novelty voices.
  const defaults = voices.filter((voice) => voice.default);
  return defaults.length === 1 ? defaults[0] : (voices.find((voice) => PLEASANT.test(voice.name)) ?? voices[0]);
}
