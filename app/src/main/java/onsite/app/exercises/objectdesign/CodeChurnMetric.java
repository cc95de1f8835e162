package onsite.app.exercises.objectdesign;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Measures how much existing code a new requirement changed.
///
/// @param changed units that differ in existing files, plus those copied from them to new files
/// @param fresh the other units of new files
public record CodeChurnMetric(ChurnUnit unit, int changed, int fresh) {
    /// Two identical units may be a coincidence.
    private static final int COPIED_MIN = 3;

    /// Higher, because small classes with the same interface look alike anyway.
    private static final int CHANGED_COPY_MIN = 8;

    /// Empty if either version can't be split into this unit. Lines always work.
    static Optional<CodeChurnMetric> between(ChurnUnit unit, Map<String, String> before, Map<String, String> after) {
        return unit.split(before).flatMap(old -> unit.split(after).map(now -> count(unit, old, now)));
    }

    private static CodeChurnMetric count(
            ChurnUnit unit, Map<String, List<String>> before, Map<String, List<String>> after) {
        int changed = 0;
        for (var file : before.entrySet()) {
            changed += unit.changed(file.getValue(), after.getOrDefault(file.getKey(), List.of()));
        }
        List<List<String>> old = before.values().stream().map(unit::distinctive).toList();
        List<List<String>> unchanged = before.values().stream()
                .filter(after::containsValue)
                .map(unit::distinctive)
                .toList();
        int fresh = 0;
        for (var file : after.entrySet()) {
            if (!before.containsKey(file.getKey())) {
                int size = file.getValue().size();
                List<String> units = unit.distinctive(file.getValue());
                int copied = isChangedCopy(unchanged, units) ? size : copied(old, units);
                changed += copied;
                fresh += size - copied;
            }
        }
        return new CodeChurnMetric(unit, changed, fresh);
    }

    /// Whether a new file duplicates most of an unchanged one. Then there are two versions to maintain, and the
    /// whole new file counts as rework.
    private static boolean isChangedCopy(List<List<String>> unchanged, List<String> units) {
        return unchanged.stream()
                .anyMatch(old -> copied(List.of(old), units) >= Math.max(CHANGED_COPY_MIN, old.size() / 2));
    }

    /// Counts a new file's units that were copied from existing files, in runs of at least three.
    private static int copied(List<List<String>> old, List<String> units) {
        int copied = 0;
        int from = 0;
        while (from < units.size()) {
            int most = 0;
            for (List<String> file : old) {
                for (int at = 0; at < file.size(); at++) {
                    int length = 0;
                    while (from + length < units.size()
                            && at + length < file.size()
                            && units.get(from + length).equals(file.get(at + length))) {
                        length++;
                    }
                    most = Math.max(most, length);
                }
            }
            copied += most >= COPIED_MIN ? most : 0;
            from += most >= COPIED_MIN ? most : 1;
        }
        return copied;
    }
}
