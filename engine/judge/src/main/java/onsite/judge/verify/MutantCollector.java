package onsite.judge.verify;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import onsite.exercise.text.HumanFormat;

/// Collects mutants from text replacements in a source.
final class MutantCollector {
    private static final int SHOWN_AROUND = 40;

    private final String text;
    private final List<Mutant> mutants = new ArrayList<>();
    private final Set<Change> seen = new HashSet<>();

    private record Change(int start, int end, String replacement) {}

    MutantCollector(String text) {
        this.text = text;
    }

    List<Mutant> mutants() {
        return List.copyOf(mutants);
    }

    /// Adds a mutant that replaces a range, unless it's a duplicate.
    ///
    /// @param shownStart the start of the context to show around the change
    /// @param shownEnd its end, exclusive
    void replace(int start, int end, String replacement, int shownStart, int shownEnd) {
        if (text.substring(start, end).equals(replacement) || !seen.add(new Change(start, end, replacement))) {
            return;
        }
        int from = Math.max(shownStart, start - SHOWN_AROUND);
        int to = Math.min(shownEnd, end + SHOWN_AROUND);
        String before = (from > shownStart ? "…" : "") + text.substring(from, start);
        String after = text.substring(end, to) + (to < shownEnd ? "…" : "");
        int lineStart = text.lastIndexOf('\n', start - 1) + 1;
        int lineEnd = text.indexOf('\n', Math.max(start, end - 1));
        lineEnd = lineEnd < 0 ? text.length() : lineEnd;
        mutants.add(new Mutant(
                1
                        + (int) text.substring(0, start)
                                .chars()
                                .filter(c -> c == '\n')
                                .count(),
                HumanFormat.oneLine(before + text.substring(start, end) + after),
                HumanFormat.oneLine(before + replacement + after),
                HumanFormat.oneLine(text.substring(lineStart, lineEnd)),
                HumanFormat.oneLine(text.substring(lineStart, start) + replacement + text.substring(end, lineEnd)),
                start,
                end,
                replacement));
    }

    /// The start of the next token, skipping whitespace and comments.
    int token(int from) {
        int at = from;
        while (at < text.length()) {
            if (Character.isWhitespace(text.charAt(at))) {
                at++;
            } else if (text.startsWith("//", at)) {
                at = after("\n", at);
            } else if (text.startsWith("/*", at)) {
                at = after("*/", at + 2);
            } else {
                return at;
            }
        }
        return at;
    }

    private int after(String end, int from) {
        int found = text.indexOf(end, from);
        return found < 0 ? text.length() : found + end.length();
    }
}
