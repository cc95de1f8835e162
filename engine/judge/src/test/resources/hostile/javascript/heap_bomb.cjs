// Attack: fills the heap with arrays
// Verdict: MLE
// Says: out of memory
module.exports = function whisper(n) {
  for (const kept = []; ; ) kept.push(new Array(1 << 20).fill(n));
};
