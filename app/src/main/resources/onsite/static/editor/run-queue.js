// The runs that an editor has sent. A Submit never waits for an earlier verdict: it goes straight to the
// server's queue, where it survives a closed tab. The page follows the newest run.

/** @typedef {{id: string, text: string | null}} Run `text` is the code, or null if it's unknown */

/** @param {(run: Run) => () => void} watch follows a run, and returns a function that stops following */
export function makeRunQueue(watch) {
  /** @type {Promise<unknown>} */
  let posting = Promise.resolve();
  let unsent = 0;
  /** @type {Run | null} */
  let awaited = null;
  let lastRequest = "";
  let stopFollowing = () => {};
  const isBusy = () => unsent > 0 || awaited !== null;

  return {
    isBusy,
    isSent: () => unsent === 0,
    whenSent: () => posting,
    /**
     * Whether the same request is already pending, as after a double click.
     * @param {object} request
     */
    isPending: (request) => isBusy() && JSON.stringify(request) === lastRequest,
    /**
     * Sends requests in order. If one fails, the page goes on following the one before it.
     * @param {object} request
     * @param {string} text
     * @param {() => Promise<string>} post resolves to the run's id
     */
    async send(request, text, post) {
      stopFollowing();
      lastRequest = JSON.stringify(request);
      unsent += 1;
      const posted = posting.then(post);
      posting = posted.catch(() => (lastRequest = ""));
      try {
        awaited = { id: await posted, text };
      } finally {
        unsent -= 1;
        if (unsent === 0 && awaited) stopFollowing = watch(awaited);
      }
    },
    /**
     * Follows a run that began before the page loaded.
     * @param {Run} run
     */
    resume(run) {
      awaited = run;
      stopFollowing = watch(run);
    },
    /**
     * Stops waiting for a run. Returns false if a newer one has taken its place.
     * @param {Run} run
     */
    finish(run) {
      if (unsent > 0 || run !== awaited) return false;
      awaited = null;
      return true;
    },
  };
}

/**
 * Says above the result whether it's for other code than the editor's.
 * @param {boolean} isOutdated
 */
export function markOutdated(isOutdated) {
  const mark = document.getElementById("outdated");
  if (!isOutdated) mark?.remove();
  else if (!mark) {
    const line = document.createElement("p");
    Object.assign(line, { id: "outdated", className: "hint-line", textContent: "You've changed the code since this result." });
    document.getElementById("result")?.prepend(line);
  }
}
