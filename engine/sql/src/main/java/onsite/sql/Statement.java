package onsite.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// One statement of a script, as tokens that remember their place. It finds the right form for candidates, and
/// protects nothing: the role and the sandbox do.
record Statement(List<Token> tokens) {
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)[eE]'(?:[^'\\\\]++|\\\\.|'')*+'?|'[^']*+'?|\"[^\"]*+\"?|(\\$(?:[A-Za-z_]\\w*+)?\\$).*?(?:\\1|\\z)"
                    + "|--[^\\r\\n]*+|/\\*|::|:?\\w[\\w$]*+|.");
    private static final Pattern COMMENT_EDGE = Pattern.compile("/\\*|\\*/");
    private static final Set<String> READS = Set.of("select", "with", "values", "table", "(");
    private static final Set<String> WRITES = Set.of("insert", "update", "delete", "merge");

    /// @param offset in the source
    record Token(String text, int offset) {}

    /// Splits a script at its semicolons. Comments become spaces, including MySQL's lines that start with `#`.
    static List<Statement> split(String source) {
        var statements = new ArrayList<Statement>();
        var tokens = new ArrayList<Token>();
        Matcher matcher = TOKEN.matcher(source);
        boolean startsLine = true;
        for (int at = 0; at < source.length(); ) {
            String text = matcher.region(at, source.length()).lookingAt() ? matcher.group() : "";
            int end = at + text.length();
            if (text.equals("/*") || text.startsWith("--") || (startsLine && text.equals("#"))) {
                end = text.equals("/*") ? commentEnd(source, end) : (source + "\n").indexOf('\n', at);
                text = " ";
            }
            // Pasted text often has no-break spaces, which PostgreSQL would take for letters.
            text = text.equals("\u00a0") ? " " : text;
            startsLine = text.equals("\n") || (startsLine && text.isBlank());
            if (text.equals(";")) {
                statements.add(new Statement(List.copyOf(tokens)));
                tokens.clear();
            } else if (!tokens.isEmpty() || !text.isBlank()) {
                tokens.add(new Token(text, at));
            }
            at = end;
        }
        statements.add(new Statement(List.copyOf(tokens)));
        return statements.stream().filter(it -> !it.tokens.isEmpty()).toList();
    }

    private static int commentEnd(String source, int from) {
        Matcher edge = COMMENT_EDGE.matcher(source).region(from, source.length());
        int depth = 1;
        while (depth > 0 && edge.find()) {
            depth += edge.group().equals("/*") ? 1 : -1;
        }
        return depth == 0 ? edge.end() : source.length();
    }

    String text() {
        return bound(Map.of());
    }

    /// @param parameters the SQL to write for each `:name`
    String bound(Map<String, String> parameters) {
        return tokens.stream()
                .map(token -> bound(token, parameters))
                .collect(Collectors.joining())
                .strip();
    }

    private static String bound(Token token, Map<String, String> parameters) {
        String text = token.text();
        return text.startsWith(":") ? Objects.requireNonNullElse(parameters.get(text.substring(1)), text) : text;
    }

    /// The offset in the source of a position that PostgreSQL reports.
    ///
    /// @param position 1-based, in code points of the [#bound] text
    int offset(int position, Map<String, String> parameters) {
        int left = position;
        Token last = tokens.getFirst();
        for (Token token : tokens) {
            String text = bound(token, parameters);
            last = text.isBlank() ? last : token;
            left -= text.codePointCount(0, text.length());
            if (left <= 0) {
                break;
            }
        }
        return last.offset();
    }

    /// The names of its parameters, in order.
    List<String> parameters() {
        return tokens.stream()
                .map(Token::text)
                .filter(text -> text.matches(":[a-z]\\w*"))
                .map(text -> text.substring(1))
                .distinct()
                .toList();
    }

    /// Its words in lower case, separated by spaces, without what's in parentheses unless it starts with one.
    String outline() {
        var words = new ArrayList<String>();
        int depth = 0;
        for (Token token : tokens) {
            String text = token.text().toLowerCase(Locale.ROOT);
            depth -= text.equals(")") && depth > 0 ? 1 : 0;
            if (depth == 0 && !text.isBlank()) {
                words.add(text.matches("(?s)e?'.*|\".*") ? "''" : text);
            }
            depth += text.equals("(") && !words.stream().allMatch("("::equals) ? 1 : 0;
        }
        return String.join(" ", words);
    }

    /// Whether its [#outline] starts with these words.
    boolean startsWith(String regex) {
        return outline().matches("(?s)(" + regex + ")( .*)?");
    }

    /// Its first word, in lower case.
    String verb() {
        return tokens.getFirst().text().toLowerCase(Locale.ROOT);
    }

    boolean isQuery() {
        return READS.contains(verb()) && !writes();
    }

    private boolean writes() {
        String words = outline().replaceAll("\\bfor (no key )?update\\b", "");
        return Pattern.compile(" ").splitAsStream(words).anyMatch(WRITES::contains);
    }

    boolean returnsRows() {
        return isQuery() || startsWith("explain|show") || (writes() && outline().contains(" returning "));
    }
}
