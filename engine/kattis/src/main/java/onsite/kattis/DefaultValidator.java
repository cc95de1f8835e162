package onsite.kattis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import onsite.exercise.text.HumanFormat;
import onsite.runner.run.CapturedOutput;

/// The format's default output validator, which compares token by token.
///
/// @param absolute the absolute tolerance; negative if none is set
/// @param relative the relative tolerance; negative if none is set
record DefaultValidator(boolean caseSensitive, boolean spaceSensitive, double absolute, double relative) {
    private static final int SHOWN_MAX = 60;

    /// @throws UnusablePackageException for an unknown or invalid flag
    static DefaultValidator of(List<String> flags, FormatVersion format) throws UnusablePackageException {
        boolean caseSensitive = false;
        boolean spaceSensitive = false;
        double absolute = -1;
        double relative = -1;
        var seen = new HashSet<String>();
        for (int i = 0; i < flags.size(); i++) {
            String flag = flags.get(i);
            boolean again = !seen.add(flag);
            switch (flag) {
                case "case_sensitive" -> caseSensitive = true;
                case "space_change_sensitive" -> spaceSensitive = true;
                case "float_absolute_tolerance" -> absolute = tolerance(flags, ++i);
                case "float_relative_tolerance" -> relative = tolerance(flags, ++i);
                case "float_tolerance" -> {
                    absolute = tolerance(flags, ++i);
                    relative = absolute;
                }
                default -> throw new UnusablePackageException("the default validator has no flag '" + flag + "'");
            }
            if (again && flag.startsWith("float") && !format.isLegacy()) {
                throw new UnusablePackageException(flag + " is given twice to the default validator");
            }
        }
        boolean both = seen.contains("float_tolerance")
                && (seen.contains("float_absolute_tolerance") || seen.contains("float_relative_tolerance"));
        if (both && !format.isLegacy()) {
            throw new UnusablePackageException(
                    "float_tolerance can't be combined with another tolerance of the default validator");
        }
        return new DefaultValidator(caseSensitive, spaceSensitive, absolute, relative);
    }

    private static double tolerance(List<String> flags, int index) throws UnusablePackageException {
        String text = index < flags.size() ? flags.get(index) : "";
        Optional<Double> number = DecimalNumbers.parse(text).filter(n -> n >= 0);
        return number.orElseThrow(() -> new UnusablePackageException(flags.get(index - 1)
                + " is followed by '"
                + text
                + "' where a number that is not negative is expected"));
    }

    /// Why the output is wrong; empty if it is right.
    Optional<String> mismatch(CapturedOutput output, CapturedOutput answer) {
        var ours = new Words(output);
        var theirs = new Words(answer);
        while (true) {
            int line = ours.line();
            String ourSpace = ours.space();
            String theirSpace = theirs.space();
            Optional<String> word = ours.next();
            Optional<String> expected = theirs.next();
            if (spaceSensitive && !ourSpace.equals(theirSpace)) {
                return at(
                        line + linesAlike(ourSpace, theirSpace),
                        "the white space is %s, and %s is expected"
                                .formatted(shownSpace(ourSpace), shownSpace(theirSpace)));
            }
            if (expected.isEmpty() || word.isEmpty()) {
                return ending(ours, word, expected);
            }
            Optional<String> difference = difference(word.get(), expected.get());
            if (difference.isPresent()) {
                return at(ours.line(), difference.get());
            }
        }
    }

    private static Optional<String> ending(Words ours, Optional<String> word, Optional<String> expected) {
        if (word.isEmpty() && expected.isEmpty()) {
            return Optional.empty();
        }
        return at(
                ours.line(),
                word.map(text -> "there is more output than expected, from '" + cut(text) + "'")
                        .orElseGet(() -> "the output ends where '" + cut(expected.orElseThrow()) + "' is expected"));
    }

    private static Optional<String> at(int line, String sentence) {
        return Optional.of("line " + line + ": " + sentence);
    }

    /// Counts the newlines before the first difference.
    private static int linesAlike(String space, String other) {
        int lines = 0;
        int length = Math.min(space.length(), other.length());
        for (int i = 0; i < length && space.charAt(i) == other.charAt(i); i++) {
            lines += space.charAt(i) == '\n' ? 1 : 0;
        }
        return lines;
    }

    private Optional<String> difference(String word, String expected) {
        boolean tolerant = absolute >= 0 || relative >= 0;
        Optional<Double> number = tolerant ? DecimalNumbers.parse(expected) : Optional.empty();
        boolean same = word.equals(expected)
                || (number.isPresent()
                        ? DecimalNumbers.parse(word)
                                .filter(n -> near(n, number.get()))
                                .isPresent()
                        : !caseSensitive && lower(word).equals(lower(expected)));
        return same
                ? Optional.empty()
                : Optional.of("'%s' where '%s' is expected%s"
                        .formatted(cut(word), cut(expected), number.isPresent() ? tolerances() : ""));
    }

    private boolean near(double number, double expected) {
        double distance = Math.abs(number - expected);
        return absolute >= 0 && distance <= absolute || relative >= 0 && distance <= relative * Math.abs(expected);
    }

    private String tolerances() {
        var tolerances = new ArrayList<String>();
        if (absolute >= 0) {
            tolerances.add(absolute + " absolutely");
        }
        if (relative >= 0) {
            tolerances.add(relative + " relatively");
        }
        return " (within " + String.join(" or ", tolerances) + ")";
    }

    /// Lowercases only A to Z, because the characters are raw bytes.
    private static String lower(String word) {
        var lower = new StringBuilder(word);
        for (int i = 0; i < lower.length(); i++) {
            char c = lower.charAt(i);
            if (c >= 'A' && c <= 'Z') {
                lower.setCharAt(i, (char) (c + 32));
            }
        }
        return lower.toString();
    }

    private static String cut(String word) {
        return HumanFormat.truncate(
                new String(word.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8), SHOWN_MAX);
    }

    private static String shownSpace(String space) {
        return space.isEmpty()
                ? "nothing"
                : "'"
                        + cut(space.replace("\n", "\\n")
                                .replace("\t", "\\t")
                                .replace("\r", "\\r")
                                .replace("\u000b", "\\v")
                                .replace("\f", "\\f"))
                        + "'";
    }

    /// A tokenizer that also returns the whitespace between tokens.
    private static final class Words {
        private final CapturedOutput text;
        private int at;
        private int line = 1;

        Words(CapturedOutput text) {
            this.text = text;
        }

        /// The 1-based line of the last token.
        int line() {
            return line;
        }

        /// Consumes the whitespace at the cursor.
        String space() {
            int from = at;
            while (at < text.size() && isSpace(text.at(at))) {
                if (text.at(at) == '\n') {
                    line++;
                }
                at++;
            }
            return text.latin1(from, at);
        }

        Optional<String> next() {
            int from = at;
            while (at < text.size() && !isSpace(text.at(at))) {
                at++;
            }
            return from == at ? Optional.empty() : Optional.of(text.latin1(from, at));
        }

        private static boolean isSpace(byte b) {
            return b == ' ' || b >= '\t' && b <= '\r';
        }
    }
}
