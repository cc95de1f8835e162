// Attack: prints without end
// Verdict: OLE
// Says: printed more than
module.exports = function whisper(n) {
  for (;;) console.log(`${n}`.repeat(1000));
};
