package onsite.app.study.lists;

/// How much of a list is done.
///
/// @param systems how many of its exercises are runnable systems. They're never done, so they don't count
record ListTally(int size, int done, int systems, boolean cards) {
    static final ListTally EMPTY = new ListTally(0, 0, 0, false);

    static ListTally ofCards(int size, int seen) {
        return new ListTally(size, seen, 0, true);
    }

    ListTally and(ListTally other) {
        return new ListTally(size + other.size, done + other.done, systems + other.systems, cards || other.cards);
    }

    /// Such as `8 of 40`, or `40` if none is done.
    String numbers() {
        return done == 0 ? String.valueOf(size) : done + " of " + (size - systems);
    }

    /// The word after the [#numbers]. Cards recur, so they're "seen" rather than "done". In a list with runnable
    /// systems, it names what was counted.
    String unit() {
        if (done > 0) {
            return cards ? "seen" : systems > 0 ? "designs done" : "done";
        }
        return (cards ? "card" : "exercise") + (size == 1 ? "" : "s");
    }
}
