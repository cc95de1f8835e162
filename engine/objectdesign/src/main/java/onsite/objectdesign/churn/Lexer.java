package onsite.objectdesign.churn;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.exercise.Language;

/// Splits source code into tokens, without comments. In Python and Go, a line break is a token, together with the
/// indentation after it. Java loses its annotations and type arguments.
final class Lexer {
    private static final String STRING = "\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\n]++|\\\\.)*+'";
    private static final String REST =
            "\\d[\\w.]*+|[\\p{L}_$][\\p{L}\\w$]*+|->|::|\\+\\+|--|&&|\\|\\||[-+*/%=!<>:]=|\\S";
    private static final String LINE_BREAK = "\n[ \t]*+";
    private static final String COMMENT = "//[^\n]*+|/\\*.*?\\*/";

    private static final Pattern JAVA = pattern(COMMENT, "\"{3}.*?\"{3}", STRING, REST);
    private static final Pattern GO = pattern(COMMENT, "`[^`]*+`", STRING, LINE_BREAK, REST);
    private static final Pattern PYTHON =
            pattern("#[^\n]*+|\\\\\r?\n", "\"{3}.*?\"{3}|'{3}.*?'{3}", STRING, LINE_BREAK, REST);

    private static final Set<String> IN_TYPE_ARGUMENTS = Set.of(",", ".", "?", "[", "]", "<", ">");

    private Lexer() {}

    /// The first group is what to skip.
    private static Pattern pattern(String skipped, String... tokens) {
        return Pattern.compile("(" + skipped + ")|" + String.join("|", tokens), Pattern.DOTALL);
    }

    static List<String> tokens(Language language, String source) {
        return switch (language) {
            case JAVA -> withoutDecoration(find(JAVA, source));
            case PYTHON ->
                find(PYTHON, source).stream().map(Lexer::doubleQuoted).toList();
            case GO -> find(GO, source);
            default -> throw language.notCore();
        };
    }

    /// Whether it's a name or a keyword.
    static boolean isWord(String token) {
        return !token.isEmpty() && Character.isJavaIdentifierStart(token.charAt(0));
    }

    static boolean isLiteral(String token) {
        return !token.isEmpty() && (Character.isDigit(token.charAt(0)) || "\"'`".indexOf(token.charAt(0)) >= 0);
    }

    static boolean isCapitalized(String token) {
        return !token.isEmpty() && Character.isUpperCase(token.charAt(0));
    }

    /// Empty outside the list.
    static String at(List<String> tokens, int index) {
        return index < 0 || index >= tokens.size() ? "" : tokens.get(index);
    }

    /// 1 for an opening bracket of any kind, and -1 for a closing one.
    static int nesting(String token) {
        return switch (token) {
            case "(", "[", "{" -> 1;
            case ")", "]", "}" -> -1;
            default -> 0;
        };
    }

    /// The index of the bracket that closes the one at `open`, or else the last index.
    static int closing(List<String> tokens, int open) {
        int depth = 0;
        for (int i = open; i < tokens.size(); i++) {
            depth += nesting(tokens.get(i));
            if (depth == 0) {
                return i;
            }
        }
        return tokens.size() - 1;
    }

    private static List<String> find(Pattern pattern, String source) {
        return pattern.matcher(source)
                .results()
                .filter(match -> match.group(1) == null)
                .map(MatchResult::group)
                .toList();
    }

    private static String doubleQuoted(String token) {
        return token.replace('\'', '"');
    }

    private static List<String> withoutDecoration(List<String> tokens) {
        var kept = new ArrayList<String>();
        int next = 0;
        while (next < tokens.size()) {
            int end = endOfDecoration(tokens, next);
            if (end == next) {
                kept.add(tokens.get(next++));
            } else {
                next = end;
            }
        }
        return kept;
    }

    /// The index after the annotation or the type arguments that begin at `start`; `start` if none do.
    private static int endOfDecoration(List<String> tokens, int start) {
        if (tokens.get(start).equals("@")) {
            return at(tokens, start + 2).equals("(") ? closing(tokens, start + 2) + 1 : start + 2;
        }
        String before = at(tokens, start - 1);
        if (!tokens.get(start).equals("<") || !(isCapitalized(before) || before.equals("."))) {
            return start;
        }
        int depth = 0;
        for (int i = start; isWord(at(tokens, i)) || IN_TYPE_ARGUMENTS.contains(at(tokens, i)); i++) {
            if (tokens.get(i).equals("<")) {
                depth++;
            } else if (tokens.get(i).equals(">") && --depth == 0) {
                return i + 1;
            }
        }
        return start;
    }
}
