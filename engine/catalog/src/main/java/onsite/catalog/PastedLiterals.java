package onsite.catalog;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Rewrites the literals of Python, Java and Go as JSON, and drops the Markdown around them. It works on tokens, so the
/// content of a string never changes, and two tokens never merge. Anything unknown stays, for a parser to refuse.
final class PastedLiterals {
    /// A single quote before a letter is an apostrophe.
    static final String STRING = "\"(?:[^\"\\\\\\n]|\\\\.)*+\""
            + "|[“”„](?:[^“”\"\\\\\\n]|\\\\.)*+[“”\"]"
            + "|(?<!\\w)'(?:[^'\\\\\\n]|\\\\.|'(?=\\p{L}))*+'"
            + "|(?<!\\w)[‘’](?:[^‘’'\\\\\\n]|\\\\.|[’'](?=\\p{L}))*+[‘’']";

    private static final String NUMBER = "[-−–]?\\d++(?:_\\d++)*+(?:\\.\\d++)?(?:[eE][-+]?\\d++)?[LlFf]?(?!\\w)";
    private static final String NAME = "[\\p{L}_][\\p{L}\\d_]*+";

    /// Matches what only says a value's type: `new int[]`, `List.of`, `[]int`, and both parts of `int[] a[] =`.
    private static final String TYPE = "new \\w++ ?(?:\\[])++(?= ?\\{)|(?:List\\.of|Arrays\\.asList)(?=\\()"
            + "|(?:\\[])++\\w++(?=\\{)|(?<=\\w)(?:\\\\?\\[\\\\?])++(?= *+=)"
            + "|(?:int|long|double|char|boolean|String|var|let|const|List<[\\w<>]++)(?:\\[])*+ (?=" + NAME
            + "[\\[\\] ]*+=)";

    private static final String MARKUP = "`{3,}+\\w*+$|~{3,}+\\w*+$|^ *+[-*•] (?=[`*]*+" + NAME + "[`*]*+ *+[=:])"
            + "|`|\\*\\*|(?<!\\d)\\*|\\*(?! *+\\d)|\\\\(?=[\\[\\]{}-])|\\\\$|(?<=\\s)(?://|# (?=\\p{L})).*+";
    private static final Pattern TOKEN =
            Pattern.compile("(?m)(?<string>%s)|(?<skipped>%s|%s|[\\h\\u200b\\ufeff])|(?<number>%s)|%s|(?s:.)"
                    .formatted(STRING, TYPE, MARKUP, NUMBER, NAME));
    private static final Pattern ESCAPE_OR_SPECIAL = Pattern.compile("\\\\.|[\"\\t]");
    private static final Pattern SCALAR = Pattern.compile("(?s)\".*\"|-?\\d.*|true|false|null");
    private static final Pattern WORD = Pattern.compile(NAME);

    private PastedLiterals() {}

    static String asJson(String text) {
        List<String> tokens = tokens(text);
        var json = new StringBuilder();
        Deque<String> closers = new ArrayDeque<>();
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            String before = i == 0 ? "" : tokens.get(i - 1);
            switch (token) {
                case "[", "{", "(" -> {
                    boolean isCall = token.equals("(") && isName(before);
                    boolean isObject = token.equals("{") && ahead(tokens, i, 2).equals(":");
                    json.append(isCall || isObject ? token : "[");
                    closers.push(isCall ? ")" : isObject ? "}" : "]");
                }
                case "]", "}", ")" -> json.append(closers.isEmpty() ? token : closers.pop());
                case ",", ";" -> {
                    boolean isLast = List.of("", "]", "}", ")").contains(ahead(tokens, i, 1));
                    json.append(isLast ? "" : closers.isEmpty() ? "," : token);
                }
                case "." -> json.append(endsValue(before) && ahead(tokens, i, 1).isEmpty() ? "" : token);
                case "\n" -> json.append(closers.isEmpty() ? token : " ");
                case "and" -> json.append(ahead(tokens, i, 2).equals("=") ? (before.equals(",") ? "" : ",") : " and");
                default -> {
                    boolean startsArgument =
                            isName(token) && ahead(tokens, i, 1).equals("=");
                    json.append(startsArgument && endsValue(before) ? "," : "");
                    json.append(json.isEmpty() || "[{(".contains(before) ? "" : " ")
                            .append(token);
                }
            }
        }
        return json.toString().strip();
    }

    /// Whether the text is nothing but values, which may have names.
    static boolean isValues(String text) {
        List<String> tokens = tokens(text);
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            boolean isLabel = isName(token) && ahead(tokens, i, 1).equals("=");
            if (!isLabel && !endsValue(token) && !"[{(,;=.\n".contains(token)) {
                return false;
            }
        }
        return tokens.stream().anyMatch(PastedLiterals::endsValue);
    }

    /// The number of brackets that the text opens, minus those that it closes.
    static int depth(String text) {
        return tokens(text).stream()
                .mapToInt(token -> "[{(".contains(token) ? 1 : "]})".contains(token) ? -1 : 0)
                .sum();
    }

    private static List<String> tokens(String text) {
        List<String> tokens = new ArrayList<>();
        for (MatchResult match : TOKEN.matcher(text).results().toList()) {
            if (match.group("string") != null) {
                tokens.add(string(match.group()));
            } else if (match.group("number") != null) {
                tokens.add(match.group().replaceAll("[−–]", "-").replaceAll("[_LlFf]", ""));
            } else if (match.group("skipped") == null) {
                tokens.add(constant(match.group()));
            }
        }
        return tokens;
    }

    private static String string(String quoted) {
        String content = ESCAPE_OR_SPECIAL
                .matcher(quoted.substring(1, quoted.length() - 1))
                .replaceAll(match -> switch (match.group()) {
                    case "\\'" -> "'";
                    case "\"" -> "\\\\\"";
                    case "\t" -> "\\\\t";
                    default -> "$0";
                });
        return '"' + content + '"';
    }

    private static String constant(String word) {
        return switch (word) {
            case "True", "TRUE", "False", "FALSE" -> word.toLowerCase(Locale.ROOT);
            case "None", "nil", "NULL", "Null", "nullptr" -> "null";
            default -> word;
        };
    }

    /// Skips line breaks. Empty after the last token.
    private static String ahead(List<String> tokens, int from, int steps) {
        int left = steps;
        for (int i = from + 1; i < tokens.size(); i++) {
            if (!tokens.get(i).equals("\n") && --left == 0) {
                return tokens.get(i);
            }
        }
        return "";
    }

    private static boolean isName(String token) {
        return WORD.matcher(token).matches() && !endsValue(token);
    }

    private static boolean endsValue(String token) {
        return List.of("]", "}", ")").contains(token) || SCALAR.matcher(token).matches();
    }
}
