import static onsite.tests.Values.*;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("zero", "0");
        suite.edge("spaces around a number", "  42 ");
        suite.edge("the largest number", "2147483647");
        suite.edge("the smallest result", "-2147483647");
        suite.edge("subtraction goes from left to right", "10-3-2");
        suite.edge("redundant parentheses", "((7))");
        suite.edge("three negations", "-(-(-3))");
        suite.edge("a space before a negation", "1-(  -2)");
        suite.edge("a sum after parentheses", "1-(2+3)-(4-(5-6))+70");
        suite.edge("large values cancel out", "2147483647-(2147483647-2000000000)-1999999999");
        suite.edge("groups that end in the same digits", "(2-3)-(12-3)+(2-31)-(2-3)-((2-3)-112)");
        suite.edge("large numbers that differ by one", "16777217-16777216+(2147483645-2147483646)");
        suite.edge("long gaps", "1 - ( - ( 2 - 30 ) ) - 4".replace(" ", " ".repeat(300)));
        suite.random("flat expressions", 20, r -> input(expression(r, 0)));
        suite.random("nested expressions", 60, r -> input(expression(r, r.between(1, 3))));
        suite.random("deep nesting with mixed signs", 30, r -> nested(r, r.between(5, 140)));
        suite.scale(
                "deep nesting",
                sizesUpTo(200_000),
                (r, n) -> input("1-(".repeat(n / 4 - 1) + "5" + ")".repeat(n / 4 - 1)));
        suite.scale(
                "a long sum",
                sizesUpTo(200_000),
                (r, n) -> input("(7)-2+".repeat(n / 6 - 1) + "1"));
    }

    private static String expression(Rand r, int depth) {
        var text = new StringBuilder(r.pick("", "", " ", "-", " - "));
        for (int terms = r.between(1, 3); terms > 0; terms--) {
            text.append(
                    depth > 0 && r.chance(0.5)
                            ? "(" + expression(r, depth - 1) + ")"
                            : r.between(0, r.pick(9, 300)));
            text.append(terms > 1 ? r.pick("+", "-", " + ", "- ") : r.pick("", "", " "));
        }
        return text.toString();
    }

    private static Input nested(Rand r, int depth) {
        String text = "7";
        for (int i = 0; i < depth; i++) {
            String before = r.pick("", "-", r.between(1, 99) + "+", r.between(1, 99) + "-");
            text = before + "(" + text + ")" + r.pick("+", "-") + r.between(1, 99);
        }
        return input(text);
    }

    static void valid(String s) {
        require(!s.isEmpty() && s.length() <= 200_000, "s has 1 to 200,000 characters");
        Deque<long[]> outer = new ArrayDeque<>();
        long total = 0;
        long sign = 1;
        char last = '('; // the previous token, with ')' for any complete operand
        var tokens = Pattern.compile("0|[1-9][0-9]{0,10}|[^ ]").matcher(s);
        while (tokens.find()) {
            char c = s.charAt(tokens.start());
            boolean isNumber = c >= '0' && c <= '9';
            boolean fits =
                    switch (c) {
                        case '+' -> last == ')';
                        case '-' -> last == ')' || last == '(';
                        case ')' -> last == ')' && !outer.isEmpty();
                        default -> last != ')' && (isNumber || c == '(');
                    };
            require(fits, "s is a valid expression");
            if (isNumber) {
                long number = Long.parseLong(tokens.group());
                require(number <= Integer.MAX_VALUE, "a number is at most 2,147,483,647");
                total += sign * number;
            } else if (c == '(') {
                outer.push(longs(total, sign));
                total = 0;
            } else if (c == ')') {
                long[] sum = outer.pop();
                total = sum[0] + sum[1] * total;
            }
            require(
                    Math.abs(total) <= Integer.MAX_VALUE,
                    "every intermediate result is between -2,147,483,647 and 2,147,483,647");
            sign = c == '-' ? -1 : 1;
            last = isNumber ? ')' : c;
        }
        require(last == ')' && outer.isEmpty(), "s is a complete expression");
    }
}
