package onsite.interviewer;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.exercise.ComplexityClass;

/// The leading term of an expression such as `(v + e) log v`, as if all of its variables were equally large.
///
/// @param degree of its polynomial part; [#EXPONENTIAL] or more if it has none
/// @param logs its logarithmic factors
/// @param isPlain whether n is its only variable
record GrowthExpression(int degree, int logs, boolean isPlain) {
    private static final int EXPONENTIAL = 100;
    private static final Pattern TOKEN = Pattern.compile("[a-z_]+|\\d+|[()+,^!]");
    private static final Comparator<GrowthExpression> ORDER =
            Comparator.comparingInt(GrowthExpression::degree).thenComparingInt(GrowthExpression::logs);

    static GrowthExpression parse(String expression) {
        String text = expression
                .replace("squared", "^2")
                .replace("cubed", "^3")
                .replace("factorial", "!")
                .replace("to the", "^")
                .replace("**", "^")
                .replaceAll("\\bplus\\b|-", "+")
                .replaceAll("\\bone\\b", "1")
                .replaceAll("\\btwo\\b", "2")
                .replaceAll("\\b(?:number|length|size) of\\b|\\.length|\\b(?:times|by|x|of|the|len|max|min)\\b", " ")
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
            largest = new GrowthExpression(larger.degree, larger.logs, largest.isPlain && term.isPlain);
        }
        return largest;
    }

    private static GrowthExpression product(Deque<String> tokens) {
        var product = new GrowthExpression(0, 0, true);
        while (!tokens.isEmpty() && !"+,)".contains(tokens.getFirst())) {
            GrowthExpression factor = power(tokens);
            product = new GrowthExpression(
                    product.degree + factor.degree, product.logs + factor.logs, product.isPlain && factor.isPlain);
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
            return new GrowthExpression(base.degree * exponent, base.logs * exponent, base.isPlain);
        }
        return new GrowthExpression(EXPONENTIAL, 0, operand(tokens).isPlain);
    }

    private static GrowthExpression operand(Deque<String> tokens) {
        String token = tokens.isEmpty() ? "1" : tokens.pop();
        return switch (token) {
            case "(" -> sum(tokens);
            case "!" -> new GrowthExpression(EXPONENTIAL, 0, true);
            case "log" -> new GrowthExpression(0, 1, operand(tokens).isPlain);
            default ->
                token.matches("\\d+")
                        ? new GrowthExpression(0, 0, true)
                        : new GrowthExpression(1, 0, token.equals("n"));
        };
    }

    /// The same growth, if n stands for the product of two variables.
    GrowthExpression perProduct() {
        return degree == 2 || degree == 4 ? new GrowthExpression(degree / 2, logs, isPlain) : this;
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
