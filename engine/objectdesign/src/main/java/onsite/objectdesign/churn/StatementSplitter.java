package onsite.objectdesign.churn;

import static onsite.objectdesign.churn.Lexer.at;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import onsite.exercise.Language;

/// Splits a file into statements and declarations, whatever its formatting. The header of an `if`, a loop or a `case`
/// is a statement of its own. An `else` is none.
final class StatementSplitter {
    private static final Set<String> JAVA_HEADERS = Set.of("if", "for", "while");
    private static final Set<String> BEFORE_JAVA_ARRAY = Set.of("]", "=", ",", "{");
    private static final Set<String> GO_HEADERS = Set.of("if", "for", "switch", "select");
    private static final Set<String> GO_LINE_ENDS = Set.of(")", "]", "}", "++", "--");
    private static final Set<String> LABELS = Set.of("case", "default");
    private static final Set<String> PYTHON_HEADERS =
            Set.of("if", "else", "for", "while", "match", "case", "try", "except", "finally", "with", "def", "class");

    /// @param depth larger than that of every header around it
    /// @param opensBlock whether it's the header of a block
    record Line(List<String> tokens, int depth, boolean opensBlock) {}

    private final Language language;
    private final List<String> tokens;
    private final List<Line> lines = new ArrayList<>();
    private final List<String> current = new ArrayList<>();

    /// For each open block, the brackets that are open around it, as they are around a lambda's body.
    private final Deque<Integer> outerBrackets = new ArrayDeque<>();

    private int brackets;
    private int depth;

    private StatementSplitter(Language language, List<String> tokens) {
        this.language = language;
        this.tokens = tokens;
    }

    static List<Line> split(Language language, List<String> tokens) {
        var splitter = new StatementSplitter(language, tokens);
        for (int i = 0; i < tokens.size(); i++) {
            if (language == Language.PYTHON) {
                splitter.readIndented(tokens.get(i));
            } else {
                splitter.readBraced(i);
            }
        }
        splitter.end(false);
        return splitter.lines;
    }

    private void readIndented(String token) {
        if (token.startsWith("\n")) {
            if (brackets == 0) {
                end(false);
                depth = token.length() - 1;
            }
        } else if (brackets == 0 && token.equals(";")) {
            end(false);
        } else if (brackets == 0 && token.equals(":") && PYTHON_HEADERS.contains(first())) {
            current.remove("else");
            end(true);
            depth++; // for a body on the same line
        } else if (!token.equals("async")) {
            add(token.equals("elif") ? "if" : token);
        }
    }

    private void readBraced(int index) {
        String token = tokens.get(index);
        if (token.startsWith("\n")) {
            String last = at(current, current.size() - 1);
            if (brackets == 0 && (Lexer.isWord(last) || Lexer.isLiteral(last) || GO_LINE_ENDS.contains(last))) {
                end(false);
            }
        } else if (token.equals("{") && (language == Language.GO ? opensGoBlock(index) : opensJavaBlock())) {
            end(true);
            outerBrackets.push(brackets);
            brackets = 0;
            depth++;
        } else if (token.equals("}") && brackets == 0 && !outerBrackets.isEmpty()) {
            end(false);
            brackets = outerBrackets.pop();
            depth--;
        } else if (token.equals(";") && brackets == 0 && !(language == Language.GO && GO_HEADERS.contains(first()))) {
            end(false);
        } else if (!token.equals("else")) {
            add(token);
            if (brackets == 0 && endsHeader(token)) {
                end(false);
            }
        }
    }

    private boolean endsHeader(String token) {
        if (LABELS.contains(first())) {
            return token.equals(":") || token.equals("->");
        }
        return language == Language.JAVA && token.equals(")") && JAVA_HEADERS.contains(first());
    }

    private boolean opensJavaBlock() {
        return !BEFORE_JAVA_ARRAY.contains(at(current, current.size() - 1));
    }

    /// Otherwise, the brace belongs to a composite literal or a type.
    private boolean opensGoBlock(int index) {
        String last = at(current, current.size() - 1);
        if (last.equals("struct") || last.equals("interface")) {
            return false;
        }
        if (brackets == 0 && (current.isEmpty() || GO_HEADERS.contains(first()))) {
            return !at(tokens, Lexer.closing(tokens, index) + 1).equals("{");
        }
        int function = current.lastIndexOf("func");
        return function >= 0
                && !at(current, function - 1).equals("]")
                && current.subList(function, current.size()).stream()
                                .mapToInt(Lexer::nesting)
                                .sum()
                        == 0;
    }

    private String first() {
        return at(current, 0);
    }

    private void add(String token) {
        int nesting = Lexer.nesting(token);
        if (nesting < 0 && at(current, current.size() - 1).equals(",")) {
            current.removeLast(); // a trailing comma is formatting
        }
        brackets = Math.max(0, brackets + nesting);
        current.add(token);
    }

    private void end(boolean opensBlock) {
        if (current.stream().anyMatch(token -> Lexer.isWord(token) || Lexer.isLiteral(token))) {
            lines.add(new Line(List.copyOf(current), depth, opensBlock));
        }
        current.clear();
    }
}
