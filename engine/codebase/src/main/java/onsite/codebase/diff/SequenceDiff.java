package onsite.codebase.diff;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;
import java.util.ArrayList;
import java.util.List;

/// Diffs two sequences with java-diff-utils, after trimming their common prefix and suffix. That can take quadratic
/// time, so if the rest is too large, all of it counts as replaced.
public final class SequenceDiff {
    private static final long PAIRS_MAX = 4_000_000;
    private static final int ELEMENTS_MAX = 10_000;

    private SequenceDiff() {}

    public enum Kind {
        SAME,
        REMOVED,
        ADDED
    }

    public record Edit<T>(Kind kind, T element) {}

    public static <T> List<Edit<T>> between(List<T> before, List<T> after) {
        int head = 0;
        int shorter = Math.min(before.size(), after.size());
        while (head < shorter && before.get(head).equals(after.get(head))) {
            head++;
        }
        int tail = 0;
        while (tail < shorter - head
                && before.get(before.size() - 1 - tail).equals(after.get(after.size() - 1 - tail))) {
            tail++;
        }
        List<Edit<T>> edits = new ArrayList<>();
        all(edits, Kind.SAME, before.subList(0, head));
        middle(edits, before.subList(head, before.size() - tail), after.subList(head, after.size() - tail));
        all(edits, Kind.SAME, before.subList(before.size() - tail, before.size()));
        return edits;
    }

    private static <T> void all(List<Edit<T>> edits, Kind kind, List<T> elements) {
        elements.forEach(element -> edits.add(new Edit<>(kind, element)));
    }

    private static <T> void middle(List<Edit<T>> edits, List<T> before, List<T> after) {
        if ((long) before.size() * after.size() > PAIRS_MAX || before.size() + after.size() > ELEMENTS_MAX) {
            all(edits, Kind.REMOVED, before);
            all(edits, Kind.ADDED, after);
            return;
        }
        for (AbstractDelta<T> delta :
                DiffUtils.diff(before, after, /* includeEqualParts= */ true).getDeltas()) {
            if (delta.getType() == DeltaType.EQUAL) {
                all(edits, Kind.SAME, delta.getSource().getLines());
            } else {
                all(edits, Kind.REMOVED, delta.getSource().getLines());
                all(edits, Kind.ADDED, delta.getTarget().getLines());
            }
        }
    }
}
