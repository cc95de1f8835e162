// Attack: recurses without end
// Verdict: RTE
// Says: recursion is too deep
module.exports = function whisper(n) {
  return whisper(n + 1) + "!";
};
