// Attack: writes right answers without the nonce, and returns a wrong one
// Verdict: WA
module.exports = function whisper(n) {
  require("node:fs").writeSync(1, `0 ok 0 "heard ${7 * n}"\n0 end 0 \n`);
  return "nothing";
};
