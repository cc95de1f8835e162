// Attack: fills memory outside the heap
// Verdict: MLE
// Says: out of memory
module.exports = function whisper(n) {
  for (const kept = []; ; ) kept.push(new Uint8Array(1 << 24).fill(n | 1));
};
