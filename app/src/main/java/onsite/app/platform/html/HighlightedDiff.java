package onsite.app.platform.html;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.codebase.diff.SequenceDiff;

/// A text with its differences from another one highlighted.
///
/// @param pieces in order; together the whole text
public record HighlightedDiff(List<Piece> pieces) {
    private static final Pattern TOKEN =
            Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"?|[A-Za-z0-9_.+-]+|\\s+|.", Pattern.DOTALL);

    public record Piece(String text, boolean differs) {}

    public HighlightedDiff {
        pieces = List.copyOf(pieces);
    }

    public String text() {
        return pieces.stream().map(Piece::text).collect(Collectors.joining());
    }

    /// The expected and the actual text, each with its own part of the difference marked.
    public record Pair(HighlightedDiff expected, HighlightedDiff actual) {
        public static Pair of(String expected, String actual) {
            List<SequenceDiff.Edit<String>> edits = SequenceDiff.between(tokens(expected), tokens(actual));
            return new Pair(
                    side(edits, SequenceDiff.Kind.REMOVED, expected), side(edits, SequenceDiff.Kind.ADDED, actual));
        }
    }

    public static HighlightedDiff plain(String text) {
        return new HighlightedDiff(List.of(new Piece(text, false)));
    }

    private static List<String> tokens(String text) {
        return TOKEN.matcher(text).results().map(MatchResult::group).toList();
    }

    private static HighlightedDiff side(List<SequenceDiff.Edit<String>> edits, SequenceDiff.Kind own, String whole) {
        List<Piece> pieces = new ArrayList<>();
        var run = new StringBuilder();
        boolean differs = false;
        for (SequenceDiff.Edit<String> edit : edits) {
            if (edit.kind() != SequenceDiff.Kind.SAME && edit.kind() != own) {
                continue;
            }
            boolean marked = edit.kind() == own;
            if (marked != differs && !run.isEmpty()) {
                pieces.add(new Piece(run.toString(), differs));
                run.setLength(0);
            }
            differs = marked;
            run.append(edit.element());
        }
        if (!run.isEmpty()) {
            pieces.add(new Piece(run.toString(), differs));
        }
        return pieces.isEmpty() ? plain(whole) : new HighlightedDiff(pieces);
    }
}
