package onsite.incident.drill;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;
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

    private static List<DiffLine> all(List<String> old, List<String> now) {
        var lines = new ArrayList<DiffLine>();
        int number = 1;
        for (AbstractDelta<String> delta :
                DiffUtils.diff(old, now, /* includeEqualParts= */ true).getDeltas()) {
            boolean changed = delta.getType() != DeltaType.EQUAL;
            if (changed) {
                for (String text : delta.getSource().getLines()) {
                    lines.add(new DiffLine(Kind.REMOVED, number, text));
                }
            }
            for (String text : delta.getTarget().getLines()) {
                lines.add(new DiffLine(changed ? Kind.ADDED : Kind.SAME, number++, text));
            }
        }
        return lines;
    }
}
