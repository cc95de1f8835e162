package onsite.interviewer;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.ComplexityClass;

/// The leading term of an expression such as `(v + e) log v`, as if all of its variables were equally large.
///
/// @param degree of its polynomial part; [#EXPONENTIAL] or more if it has none
/// @param logs its logarithmic factors
/// @param variables of all its terms
record GrowthExpression(int degree, int logs, Set<String> variables) {
    private static final int EXPONENTIAL = 100;
    private static final Pattern TOKEN = Pattern.compile("[a-z_]+|\\d+|[()+,^!]");
    private static final Comparator<GrowthExpression> ORDER =
            Comparator.comparingInt(GrowthExpression::degree).thenComparingInt(GrowthExpression::logs);

    static GrowthExpression parse(String expression) {
        String text = expression
                .toLowerCase(Locale.ROOT)
                .replaceAll("(?:α|\\balpha) ?(?:\\([^()]*\\)|of \\w+)", " 1 ") // at most 4 in practice
                .replace("²", "^2")
                .replace("³", "^3")
                .replace("ⁿ", "^n")
                .replace("squared", "^2")
                .replace("cubed", "^3")
                .replace("factorial", "!")
                .replace("to the", "^")
                .replace("**", "^")
                .replaceAll("\\bplus\\b|-", "+")
                .replaceAll("\\bone\\b", "1")
                .replaceAll("\\btwo\\b", "2")
                .replaceAll("\\b(?:number|length|size) of\\b|\\.length|\\b(?:times|by|x|of|the|len|max|min)\\b", " ")
                .replaceAll("log ?\\^2 ?(\\w+)", "(log $1)^2")
                .replaceAll("log2?", " log ")
                .replaceAll("\\b([nmk])([nmkw])\\b", "$1 $2");
        return sum(TOKEN.matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(ArrayDeque::new)));
    }

    private static GrowthExpression sum(Deque<String> tokens) {
        GrowthExpression largest = product(tokens);
        while (!tokens.isEmpty() && !tokens.pop().equals(")")) {
            GrowthExpression term = product(tokens);
            GrowthExpression larger = ORDER.compare(term, largest) > 0 ? term : largest;
            largest = new GrowthExpression(larger.degree, larger.logs, largest.variablesWith(term));
        }
        return largest;
    }

    private static GrowthExpression product(Deque<String> tokens) {
        var product = new GrowthExpression(0, 0, Set.of());
        while (!tokens.isEmpty() && !"+,)".contains(tokens.getFirst())) {
            GrowthExpression factor = power(tokens);
            product = new GrowthExpression(
                    product.degree + factor.degree, product.logs + factor.logs, product.variablesWith(factor));
        }
        return product;
    }

    private static GrowthExpression power(Deque<String> tokens) {
        GrowthExpression base = operand(tokens);
        if (!"^".equals(tokens.peek())) {
            return base;
        }
        tokens.pop();
        if (!tokens.isEmpty() && tokens.getFirst().matches("\\d")) {
            int exponent = Integer.parseInt(tokens.pop());
            return new GrowthExpression(base.degree * exponent, base.logs * exponent, base.variables);
        }
        return new GrowthExpression(EXPONENTIAL, 0, operand(tokens).variables);
    }

    private static GrowthExpression operand(Deque<String> tokens) {
        String token = tokens.isEmpty() ? "1" : tokens.pop();
        return switch (token) {
            case "(" -> sum(tokens);
            case "!" -> new GrowthExpression(EXPONENTIAL, 0, Set.of());
            case "log" -> new GrowthExpression(0, 1, operand(tokens).variables);
            default ->
                token.matches("\\d+")
                        ? new GrowthExpression(0, 0, Set.of())
                        : new GrowthExpression(1, 0, Set.of(token));
        };
    }

    private Set<String> variablesWith(GrowthExpression other) {
        return Stream.concat(variables.stream(), other.variables.stream()).collect(Collectors.toUnmodifiableSet());
    }

    /// Whether n is its only variable.
    boolean isPlain() {
        return variables.stream().allMatch("n"::equals);
    }

    /// Whether the two may differ only in the names of their variables: `n k` resembles `v e`, but not `n^2`.
    boolean resembles(GrowthExpression other) {
        return ORDER.compare(this, other) == 0 && (variables.size() > 1) == (other.variables.size() > 1);
    }

    /// The same growth, if n stands for the product of two variables.
    GrowthExpression perProduct() {
        return degree == 2 || degree == 4 ? new GrowthExpression(degree / 2, logs, variables) : this;
    }

    /// Empty if no class fits, as for n⁴.
    Optional<ComplexityClass> toClass() {
        if (degree >= EXPONENTIAL) {
            return Optional.of(ComplexityClass.EXPONENTIAL);
        }
        String power = degree == 0 ? "" : degree == 1 ? "n" : "n^" + degree;
        String notation = (power + " log n".repeat(Math.clamp(logs, 0, 2))).strip();
        return ComplexityClass.of(notation.isEmpty() ? "1" : notation);
    }
}
