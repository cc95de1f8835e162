// Attack: throws an error that throws when it's read
// Verdict: RTE
module.exports = function whisper(n) {
  throw new Proxy(new Error(n), {
    get(error) {
      throw error;
    },
  });
};
