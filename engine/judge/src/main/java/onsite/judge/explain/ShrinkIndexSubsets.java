package onsite.judge.explain;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Generates the sets of indices to keep when shrinking a sequence.
final class ShrinkIndexSubsets {
    private static final int PLACES_MAX = 24;
    private static final int PAIRS_OF_MAX = 24;
    private static final int TRIPLES_OF_MAX = 10;
    private static final int HALVINGS = 18;
    private static final int DROPPED = 8;

    /// The number of ways to [#cut] a sequence.
    static final int CUTS = 2 * HALVINGS + DROPPED;

    private ShrinkIndexSubsets() {}

    /// Keeps or drops one contiguous range, with geometrically growing lengths and evenly spaced starts.
    static List<BitSet> runs(int n) {
        Set<BitSet> kept = new LinkedHashSet<>();
        kept.add(new BitSet());
        for (int length = 1; length < n; length = next(length)) {
            int step = Math.max(1, Math.min(length, (n - length) / PLACES_MAX));
            step = n <= 2 * PLACES_MAX ? 1 : Math.max(step, (n - length) / PLACES_MAX);
            for (int from = 0; from + length <= n; from += step) {
                kept.add(range(from, from + length));
                kept.add(without(n, from, from + length));
            }
            kept.add(range(n - length, n));
            kept.add(range(0, n - length));
        }
        return List.copyOf(kept);
    }

    /// One way to shorten a long sequence a lot: keep a prefix or a suffix of up to half its length, or drop an
    /// eighth of it.
    ///
    /// @param way from 0 to [#CUTS], the shortest results first
    /// @return empty if the sequence is too short for this
    static List<BitSet> cut(int n, int way) {
        if (way >= 2 * HALVINGS) {
            int part = way - 2 * HALVINGS;
            int from = (int) ((long) n * part / DROPPED);
            int to = (int) ((long) n * (part + 1) / DROPPED);
            return from == to ? List.of() : List.of(without(n, from, to));
        }
        int length = n >> (HALVINGS - way / 2);
        if (length == 0) {
            return List.of();
        }
        return List.of(way % 2 == 0 ? range(0, length) : range(n - length, n));
    }

    private static int next(int length) {
        return length < 4 ? length + 1 : length + length / 2;
    }

    /// Keeps or drops each pair of elements, and for short sequences each triple.
    static List<BitSet> few(int n) {
        Set<BitSet> kept = new LinkedHashSet<>();
        if (n > PAIRS_OF_MAX) {
            return List.of();
        }
        for (int i = 0; i < n; i++) {
            for (int j = i + 1; j < n; j++) {
                BitSet pair = of(i, j);
                kept.add(pair);
                kept.add(complement(n, pair));
                for (int k = j + 1; k < n && n <= TRIPLES_OF_MAX; k++) {
                    BitSet triple = of(i, j, k);
                    kept.add(triple);
                    kept.add(complement(n, triple));
                }
            }
        }
        return List.copyOf(kept);
    }

    /// Drops each single element.
    static List<BitSet> single(int n) {
        var kept = new ArrayList<BitSet>();
        for (int i = 0; i < n; i++) {
            kept.add(without(n, i, i + 1));
        }
        return kept;
    }

    private static BitSet of(int... places) {
        var set = new BitSet();
        for (int place : places) {
            set.set(place);
        }
        return set;
    }

    private static BitSet range(int from, int to) {
        var set = new BitSet();
        set.set(from, to);
        return set;
    }

    private static BitSet without(int n, int from, int to) {
        return complement(n, range(from, to));
    }

    private static BitSet complement(int n, BitSet set) {
        var complement = (BitSet) set.clone();
        complement.flip(0, n);
        return complement;
    }
}
