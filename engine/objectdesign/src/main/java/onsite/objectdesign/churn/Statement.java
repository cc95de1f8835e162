package onsite.objectdesign.churn;

import static onsite.objectdesign.churn.Lexer.at;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// One statement, without those that are nested in it.
record Statement(List<String> tokens) {
    private static final String NAME = "_";

    private static final Set<String> DECISIONS =
            Set.of("if", "for", "while", "switch", "case", "catch", "except", "?", "filter");
    private static final Set<String> OPERATORS = Set.of(
            "+",
            "-",
            "*",
            "/",
            "%",
            "++",
            "--",
            "+=",
            "-=",
            "*=",
            "/=",
            "%=",
            "==",
            "!=",
            "<",
            ">",
            "<=",
            ">=",
            "&&",
            "||",
            "and",
            "or",
            "is",
            "instanceof");
    private static final Set<String> EXITS = Set.of("return", "yield", "break", "continue");

    /// The words that aren't names.
    private static final Set<String> KEYWORDS = Set.of(
            "if",
            "else",
            "for",
            "while",
            "switch",
            "case",
            "default",
            "catch",
            "except",
            "return",
            "yield",
            "break",
            "continue",
            "throw",
            "raise",
            "del",
            "and",
            "or",
            "not",
            "in",
            "is",
            "instanceof",
            "true",
            "false",
            "null",
            "True",
            "False",
            "None",
            "nil");

    /// Methods such as `Optional.of`, which only wrap a value.
    private static final Set<String> WRAPPERS = Set.of("of", "ofNullable", "empty");

    /// Words after which the rest of a statement is one expression.
    private static final Set<String> BEFORE_EXPRESSION = Set.of("if", "while", "return", "yield");

    String first() {
        return at(tokens, 0);
    }

    boolean decides() {
        return tokens.stream().anyMatch(DECISIONS::contains);
    }

    /// Whether it neither decides nor calculates anything.
    boolean isPlain() {
        return !decides() && operators().isEmpty();
    }

    /// Leaves out signs, pointers such as Go's `[]*Spot`, and methods such as `Optional.or`.
    List<String> operators() {
        return IntStream.range(0, tokens.size())
                .filter(i -> OPERATORS.contains(tokens.get(i)))
                .filter(i -> tokens.get(i).equals("++") || tokens.get(i).equals("--") || followsOperand(i))
                .mapToObj(tokens::get)
                .toList();
    }

    private boolean followsOperand(int index) {
        String before = at(tokens, index - 1);
        if (before.equals("]")) {
            return !tokens.get(index).equals("*");
        }
        return before.equals(")") || Lexer.isLiteral(before) || (Lexer.isWord(before) && !EXITS.contains(before));
    }

    /// Whether it's a statement such as `return false` or `return Optional.of(new Ticket(spot))`. The branch around it
    /// has the logic.
    boolean onlyExits(Set<String> types) {
        return EXITS.contains(first())
                && isPlain()
                && tokens.stream().noneMatch(token -> Lexer.isLiteral(token) && !token.equals("0"))
                && IntStream.range(1, tokens.size())
                        .filter(i -> at(tokens, i + 1).equals("("))
                        .mapToObj(tokens::get)
                        .allMatch(called -> WRAPPERS.contains(called) || types.contains(called));
    }

    /// Whether it calls, constructs or refers to any of these methods and types.
    boolean uses(Set<String> names) {
        return IntStream.range(0, tokens.size())
                .filter(i -> names.contains(tokens.get(i)))
                .anyMatch(i -> at(tokens, i + 1).equals("(")
                        || at(tokens, i + 1).equals("{")
                        || at(tokens, i - 1).equals(".")
                        || at(tokens, i - 1).equals("::"));
    }

    /// Whether it's the old statement with more arguments or table entries, and no more logic.
    boolean onlyPassesMoreThan(Statement old) {
        int matched = 0;
        for (String token : tokens) {
            if (token.equals(at(old.tokens, matched))) {
                matched++;
            } else if (DECISIONS.contains(token)) {
                return false;
            }
        }
        return matched == old.tokens.size()
                && operators().equals(old.operators())
                && outsideBrackets().equals(old.outsideBrackets());
    }

    private List<String> outsideBrackets() {
        var outside = new ArrayList<String>();
        for (int i = 0; i < tokens.size(); i = Lexer.closing(tokens, i) + 1) {
            outside.add(tokens.get(i));
        }
        return outside;
    }

    /// What stays the same if the statement is moved or its names change: `free[ticket.size()]++` and
    /// `self.counts[size]++` have one shape. Library calls keep their names.
    ///
    /// @param declared the names of the candidate's types and functions
    /// @param variables names that occur on their own, so that `.name()` is an accessor
    List<String> shape(Set<String> declared, Set<String> variables) {
        var shape = new ArrayList<String>();
        int next = 0;
        while (next < tokens.size()) {
            String token = tokens.get(next++);
            boolean isCalled = at(tokens, next).equals("(");
            boolean lacksArguments = isCalled && at(tokens, next + 1).equals(")");
            boolean isOwn = !isCalled || declared.contains(token) || (lacksArguments && variables.contains(token));
            if (Lexer.isWord(token) && !KEYWORDS.contains(token) && isOwn) {
                if (!at(shape, shape.size() - 1).equals(NAME)) {
                    shape.add(NAME);
                }
                next += lacksArguments ? 2 : 0;
            } else if (!token.equals(".")) {
                shape.add(token.equals(":=") ? "=" : token);
            }
        }
        return shape;
    }

    /// The part of a shape that an extracted method would return: the condition, or the assigned value.
    static List<String> expression(List<String> shape) {
        int start = BEFORE_EXPRESSION.contains(at(shape, 0)) ? 1 : 0;
        if (at(shape, 0).equals(NAME) && at(shape, 1).equals("=")) {
            start = 2;
        }
        boolean inParentheses = at(shape, start).equals("(") && Lexer.closing(shape, start) == shape.size() - 1;
        return inParentheses && start + 1 < shape.size()
                ? shape.subList(start + 1, shape.size() - 1)
                : shape.subList(start, shape.size());
    }
}
