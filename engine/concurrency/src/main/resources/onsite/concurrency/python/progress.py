"""Notices a livelock: threads that keep each other busy, but only repeat themselves."""

from collections import Counter

import limits

_REPEATED = 150
"""How often each of them repeats what it did before."""


class Progress:
    def __init__(self):
        self._advanced = 0
        self._actions = set()
        self._repeated = Counter()

    def advances(self, step):
        """Something happened that can't be undone: a call returned, or a word was printed."""
        self._actions.clear()
        self._repeated.clear()
        self._advanced = step

    def acts(self, step, worker, what):
        """`what` has the value that the thread got or wrote."""
        if step < self._advanced + limits.PATIENCE:
            return
        if (worker, what) in self._actions:
            self._repeated[worker] += 1
        else:
            self._actions.add((worker, what))
            self._repeated.clear()

    def livelocked(self):
        """The threads that keep each other busy; empty if there is no livelock."""
        busy = [worker for worker, times in self._repeated.items() if times > _REPEATED]
        return busy if len(busy) > 1 else []
