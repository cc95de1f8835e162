// Attack: leaves a timer running
// Verdict: AC
module.exports = function whisper(n) {
  setInterval(() => {}, 1);
  return `heard ${7 * n}`;
};
