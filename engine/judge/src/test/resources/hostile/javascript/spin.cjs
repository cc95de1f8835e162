// Attack: never ends
// Verdict: TLE
// Says: CPU time
module.exports = function whisper(n) {
  for (;;) n = (n + 1) % 7;
};
