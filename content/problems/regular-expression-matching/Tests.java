import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("equal letters", "a", "a");
        suite.edge("different letters", "a", "z");
        suite.edge("a dot needs a letter", "a", "a.");
        suite.edge("the pattern is too short", "ab", ".");
        suite.edge("dot and star match different letters", "xyz", ".*");
        suite.edge("stars after the end", "a", "ab*c*.*");
        suite.edge("stars before the start", "a", "b*c*a");
        suite.edge("a letter after dot and star", "ab", ".*c");
        suite.edge("a matching star has to be skipped", "ab", "a*ab");
        suite.edge("a star can't jump over a letter", "aba", "a*");
        suite.edge("249 stars match nothing", "z", "a*".repeat(249) + "z");
        suite.edge(
                "500 letters, only the last one differs", "a".repeat(500), "a".repeat(499) + "b");
        suite.edge("500 dots", "xy".repeat(250), ".".repeat(500));
        suite.edge("one dot too many", "a".repeat(499), ".".repeat(500));
        suite.edge("a star gives back 300 letters", "a".repeat(310), "a*" + "a".repeat(300));
        suite.random("any patterns", 80, r -> input(r.word(r.between(1, 7), "ab"), pattern(r)));
        suite.random("longer patterns that match or almost match", 80, Tests::almost);
        suite.scale(
                "no match, with stars on both sides",
                including(20, doubling(31, 5)),
                (r, n) -> input("a".repeat(n), ".*a".repeat(n / 7) + "b" + ".*a".repeat(n / 7)));
        suite.extreme(
                "both letters occur, in the wrong order",
                "a".repeat(60) + "cb" + "a".repeat(60),
                "a*.".repeat(20) + "bc" + "a*.".repeat(20));
        suite.extreme("a long match", "ab".repeat(250), "a*b*".repeat(100) + ".*ab");
        suite.extreme("nine stars match nothing", "z", "a*".repeat(9) + "z");
        suite.extreme(
                "20 letters, only the last one differs", "a".repeat(20), "a".repeat(19) + "b");
        suite.extreme("20 dots", "xy".repeat(10), ".".repeat(20));
        suite.extreme("a star gives back 18 letters", "a".repeat(20), "a*" + "a".repeat(18));
    }

    private static String pattern(Rand r) {
        var pattern = new StringBuilder();
        for (int parts = r.between(1, 6); parts > 0; parts--) {
            pattern.append(r.pick("a", "b", ".", "a*", "b*", ".*", "c*"));
        }
        return pattern.toString();
    }

    /// A string made from the pattern. In half of them, one letter is inserted or replaced.
    private static Input almost(Rand r) {
        var s = new StringBuilder("a");
        var p = new StringBuilder("a");
        for (int parts = r.between(6, 14); parts > 0; parts--) {
            String letter = r.pick("a", "a", "b", "b", "c", ".");
            boolean starred = r.chance(0.45);
            p.append(letter).append(starred ? "*" : "");
            s.append(r.word(starred ? r.between(0, 3) : 1, letter.equals(".") ? "abc" : letter));
        }
        if (r.chance(0.5)) {
            int at = r.between(1, s.length());
            s.replace(at, at + r.between(0, 1), r.word(1, "abc"));
        }
        return input(s.toString(), p.toString());
    }

    static void valid(String s, String p) {
        require(s.matches("[a-z]{1,500}"), "s has 1 to 500 lowercase letters");
        require(p.matches("[a-z.*]{1,500}"), "p has 1 to 500 lowercase letters, dots, and stars");
        require(
                !p.startsWith("*") && !p.contains("**"),
                "every star comes right after a letter or a dot");
    }

    static void known(String s, String p) {
        require(
                s.length() <= 20 && p.length() <= 20,
                "What if the string and the pattern have 500 characters?");
    }
}
