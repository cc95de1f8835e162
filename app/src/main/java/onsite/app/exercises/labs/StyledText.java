package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.TextLayout;
import onsite.exercise.KebabCaseEnum;

/// Styled text in a story, for a page or a terminal.
public record StyledText(List<Piece> pieces) {
    private static final int ARGUMENTS_MAX = 40;

    public enum Tone implements KebabCaseEnum {
        PLAIN,
        /// An injected fault.
        FAULT,
        /// Evidence of the bug.
        WRONG
    }

    public record Piece(String text, boolean code, Tone tone) {}

    /// Merges adjacent pieces with the same style, so that screen readers read them in one go.
    public StyledText {
        var joined = new ArrayList<Piece>();
        for (Piece next : pieces) {
            boolean same =
                    !joined.isEmpty() && joined.getLast().code == next.code && joined.getLast().tone == next.tone;
            joined.add(same ? new Piece(joined.removeLast().text + next.text, next.code, next.tone) : next);
        }
        pieces = List.copyOf(joined);
    }

    /// @param parts one for each `{}`: a [StyledText], or any other object as plain text
    static StyledText of(String pattern, Object... parts) {
        var pieces = new ArrayList<Piece>();
        String[] between = pattern.split("\\{}", -1);
        for (int i = 0; i < between.length; i++) {
            pieces.add(new Piece(between[i], false, Tone.PLAIN));
            if (i < parts.length && parts[i] instanceof StyledText inner) {
                pieces.addAll(inner.pieces);
            } else if (i < parts.length) {
                pieces.add(new Piece(DisplaySanitizer.of(parts[i].toString()), false, Tone.PLAIN));
            }
        }
        return new StyledText(
                pieces.stream().filter(piece -> !piece.text.isEmpty()).toList());
    }

    static StyledText code(String text) {
        return new StyledText(List.of(new Piece(DisplaySanitizer.of(text), true, Tone.PLAIN)));
    }

    /// Such as `put("x", 1)`, or only the method if it has no arguments. Truncates long arguments.
    ///
    /// @param arguments a JSON array
    static StyledText call(String method, String arguments) {
        return code(call(method, arguments, ARGUMENTS_MAX));
    }

    static String call(String method, String arguments, int length) {
        return arguments.length() <= 2
                ? method
                : method + "(" + TextLayout.cut(value(arguments.substring(1, arguments.length() - 1)), length) + ")";
    }

    /// Formats JSON for reading, such as `{n1: 2, n2: 0}`. The input's middle may be elided.
    static String value(String json) {
        var text = new StringBuilder();
        for (int at = 0; at < json.length(); at++) {
            char next = json.charAt(at);
            if (next == '"') {
                int end = at + 1;
                while (end < json.length() && json.charAt(end) != '"' && !isGap(json, end)) {
                    end += json.charAt(end) == '\\' ? 2 : 1;
                }
                if (!json.startsWith("\"", end)) {
                    return text + json.substring(at);
                }
                boolean isKey = json.startsWith(":", end + 1) && end > at + 1;
                text.append(json, isKey ? at + 1 : at, isKey ? end : end + 1);
                at = end;
            } else if (next == '…') {
                return text + json.substring(at);
            } else {
                text.append(next).append(next == ',' || next == ':' ? " " : "");
            }
        }
        return text.toString();
    }

    /// An ellipsis between digits only shortens a value.
    private static boolean isGap(String json, int at) {
        return json.charAt(at) == '…'
                && !json.substring(Math.max(0, at - 1), Math.min(json.length(), at + 2))
                        .matches("\\d…\\d");
    }

    static String millis(int milliseconds) {
        return number(milliseconds) + " ms";
    }

    static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    static String count(long number, String one, String many) {
        return number(number) + " " + (number == 1 ? one : many);
    }

    StyledText in(Tone tone) {
        return new StyledText(
                pieces.stream().map(it -> new Piece(it.text, it.code, tone)).toList());
    }

    boolean has(Tone tone) {
        return pieces.stream().anyMatch(piece -> piece.tone == tone);
    }

    static StyledText joined(List<StyledText> sentences) {
        return sentences.stream().reduce((a, b) -> of("{} {}", a, b)).orElse(of(""));
    }

    public String text() {
        return pieces.stream().map(Piece::text).collect(Collectors.joining());
    }
}
