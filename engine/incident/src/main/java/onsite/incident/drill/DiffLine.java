package onsite.incident.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/// A line of a unified diff.
///
/// @param number in the new file; for a removed line, that of the next line that remains
public record DiffLine(Kind kind, int number, String text) {
    private static final int CONTEXT = 4;

    public enum Kind {
        SAME,
        REMOVED,
        ADDED
    }

    /// Writes lines with their numbers and signs, and `…` where some are omitted.
    public static String text(List<DiffLine> diff) {
        var text = new StringJoiner("\n");
        for (int i = 0; i < diff.size(); i++) {
            DiffLine line = diff.get(i);
            if (i > 0 && line.number > diff.get(i - 1).number + 1) {
                text.add("   …");
            }
            String margin = switch (line.kind) {
                case SAME -> "%4d   ".formatted(line.number);
                case REMOVED -> "     - ";
                case ADDED -> "%4d + ".formatted(line.number);
            };
            text.add((margin + line.text).stripTrailing());
        }
        return text.toString();
    }

    /// Returns the changed lines with a few lines of context. Line numbers jump where lines are omitted.
    static List<DiffLine> between(String before, String after) {
        List<DiffLine> all = all(before.lines().toList(), after.lines().toList());
        return IntStream.range(0, all.size())
                .filter(at -> all.subList(Math.max(0, at - CONTEXT), Math.min(all.size(), at + CONTEXT + 1)).stream()
                        .anyMatch(each -> each.kind != Kind.SAME))
                .mapToObj(all::get)
                .toList();
    }

    /// Computes the full diff by longest common subsequence.
    private static List<DiffLine> all(List<String> old, List<String> now) {
        int[][] common = new int[old.size() + 1][now.size() + 1];
        for (int i = old.size() - 1; i >= 0; i--) {
            for (int j = now.size() - 1; j >= 0; j--) {
                common[i][j] = old.get(i).equals(now.get(j))
                        ? common[i + 1][j + 1] + 1
                        : Math.max(common[i + 1][j], common[i][j + 1]);
            }
        }
        var lines = new ArrayList<DiffLine>();
        int i = 0;
        int j = 0;
        while (i < old.size() || j < now.size()) {
            if (i < old.size() && j < now.size() && old.get(i).equals(now.get(j))) {
                lines.add(new DiffLine(Kind.SAME, ++j, old.get(i++)));
            } else if (j == now.size() || (i < old.size() && common[i + 1][j] >= common[i][j + 1])) {
                lines.add(new DiffLine(Kind.REMOVED, j + 1, old.get(i++)));
            } else {
                lines.add(new DiffLine(Kind.ADDED, j + 1, now.get(j++)));
            }
        }
        return lines;
    }
}
