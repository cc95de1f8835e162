"""Walks through the orders in which threads can run. `limits` explains what a deviation is."""

import random


class Search:
    def __init__(self, seed=0, early=False):
        """`seed` changes which thread is tried first where any may run.

        `early` tells whether a timeout may end although others could still run.
        """
        self.seed = seed
        self.early = early
        self.choices = []  # (options, taken, free, deviations before)
        self.made = 0
        self.deviations = 0
        self.deviations_max = 0
        self.diverged = False

    def begin(self, deviations_max):
        self.deviations_max = deviations_max
        self.restart()

    def restart(self):
        self.choices.clear()
        self._rewind()

    def _rewind(self):
        self.made = 0
        self.deviations = 0

    def choose(self, options, free):
        """Returns a number below `options`. If it's not `free`, all but 0 are deviations."""
        if options == 1 or not free and self.deviations >= self.deviations_max:
            return 0
        if self.made == len(self.choices):
            taken = self._new_choice(options, free)
            self.choices.append((options, taken, free, self.deviations))
        known, taken, known_free, before = self.choices[self.made]
        self.made += 1
        if (known, known_free) != (options, free):
            self.diverged = True
            return 0
        self.deviations = _after(taken, free, before)
        return (taken + self._first()) % options if free else taken

    def _new_choice(self, options, free):
        return 0

    def time_passes(self):
        """Whether the next timeout is over now.

        The system may stop a thread for so long that a sleep of another one ends first, so nobody
        can use a sleep to wait for others.
        """
        return self.early and self.choose(2, False) == 1

    def _first(self):
        return random.Random(self.seed * 31 + self.made).randrange(1 << 20) if self.seed else 0

    def advance(self):
        """Goes to the next order. Returns whether there is one."""
        while self.choices:
            options, taken, free, before = self.choices.pop()
            if taken + 1 < options and _after(taken + 1, free, before) <= self.deviations_max:
                self.choices.append((options, taken + 1, free, before))
                self._rewind()
                return True
        return False

    def copy(self):
        """The same order, to run it again."""
        copy = Search(self.seed, self.early)
        copy.deviations_max = self.deviations_max
        copy.choices = list(self.choices)
        return copy


class Walk(Search):
    """Makes random choices, because orders that follow each other in a search are much alike."""

    def __init__(self, seed=0, early=False):
        super().__init__(seed, early)
        self._random = random.Random(seed)
        self._length = 0  # how many choices the last run had

    def _new_choice(self, options, free):
        deviates = self._random.random() * (self._length + 1) < self.deviations_max
        return self._random.randrange(options) if free or deviates else 0

    def advance(self):
        self._length = self.made
        self.restart()
        return True


def _after(taken, free, before):
    return before if free or taken == 0 else before + 1


class Contention:
    """Learns which accesses matter for the order of threads.

    Interrupting a thread before an access can change a result only if other threads use the same
    memory, and no lock keeps them apart. What it learns in one run counts in the next.
    """

    def __init__(self, contested=(), learns=True):
        self._contested = set(contested)
        self._learns = learns
        self._uses = {}
        self.grew = False

    def copy(self):
        """What it knows now, to run an order again."""
        return Contention(self._contested, learns=False)

    def begin_run(self):
        self._uses.clear()
        self.grew = False

    def matters(self, owner, part, writes, place, thread, locks):
        use = self._uses.get((id(owner), part))
        if use is None:
            use = self._uses[id(owner), part] = _Use(owner, thread, locks)
        use.places.add(place)
        use.several |= use.thread is not thread
        use.written |= writes
        use.locks.intersection_update(map(id, locks))
        matters = use.several and use.written and not use.locks
        if self._learns and matters and not use.places <= self._contested:
            self._contested |= use.places
            self.grew = True
        return place in self._contested


class _Use:
    def __init__(self, owner, thread, locks):
        self.owner = owner  # keeps it alive, so that no other object gets its id
        self.thread = thread
        self.places = set()
        self.several = False
        self.written = False
        self.locks = set(map(id, locks))
