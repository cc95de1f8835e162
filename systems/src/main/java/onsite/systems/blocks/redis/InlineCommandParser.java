package onsite.systems.blocks.redis;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Splits an inline command, as typed by hand: `SET name "Ada Lovelace"`.
public final class InlineCommandParser {
    private InlineCommandParser() {}

    /// Empty if a quote is still open at the end, or closes in the middle of a word.
    public static Optional<List<String>> words(String line) {
        var words = new ArrayList<String>();
        for (int i = 0; i < line.length(); i++) {
            if (isSpace(line, i)) {
                continue;
            }
            var word = new StringBuilder();
            while (!isSpace(line, i)) {
                char next = line.charAt(i++);
                if (next == '"' || next == '\'') {
                    i = quoted(line, i, next, word) + 1;
                    if (i > line.length() || !isSpace(line, i)) {
                        return Optional.empty();
                    }
                } else {
                    word.append(next);
                }
            }
            words.add(word.toString());
        }
        return Optional.of(words);
    }

    private static boolean isSpace(String line, int index) {
        return index >= line.length() || " \t\r\n".indexOf(line.charAt(index)) >= 0;
    }

    /// Returns the index of the closing quote.
    private static int quoted(String line, int from, char quote, StringBuilder word) {
        int i = from;
        for (; i < line.length() && line.charAt(i) != quote; i++) {
            String escape = line.substring(i, Math.min(i + 4, line.length()));
            if (quote == '\'' ? !escape.startsWith("\\'") : !escape.matches("(?s)\\\\.+")) {
                word.append(line.charAt(i));
            } else if (escape.matches("\\\\x\\p{XDigit}{2}")) {
                word.append((char) HexFormat.fromHexDigits(escape, 2, 4));
                i += 3;
            } else {
                int known = "nrtba".indexOf(line.charAt(++i));
                word.append(known < 0 ? line.charAt(i) : "\n\r\t\b\7".charAt(known));
            }
        }
        return i;
    }
}
