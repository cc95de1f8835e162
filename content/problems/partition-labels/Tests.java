import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one letter", "z");
        suite.edge("equal letters", "aaaa");
        suite.edge("nested letters", "abccba");
        suite.edge("a chain of overlaps", "abacbdcede");
        suite.edge("single letters at both ends", "xabaz");
        suite.edge("the whole alphabet", "abcdefghijklmnopqrstuvwxyz");
        suite.edge(
                "overlaps chain the whole alphabet",
                "abacbdcedfegfhgihjikjlkmlnmonpoqprqsrtsutvuwvxwyxzyz");
        suite.edge("only the first letter comes back", "zabcdefghijklmnopqrstuvwxyz");
        suite.random("any letters", 30, r -> input(r.word(r.between(1, 10), "abcdefgz")));
        suite.random(
                "several pieces",
                40,
                r ->
                        input(
                                r.word(r.between(1, 6), "xyz")
                                        + r.word(r.between(1, 6), "abc")
                                        + r.word(r.between(1, 6), "cde")));
        suite.random("letters that drift through the alphabet", 40, Tests::drifting);
        suite.scale(
                "four long pieces",
                including(500, sizesUpTo(800_000)),
                (r, n) ->
                        input(
                                r.word(n / 4, "abc")
                                        + r.word(n / 4, "xyz")
                                        + r.word(n / 4, "m")
                                        + r.word(n / 4, "pq")));
        suite.extreme(
                "a letter comes back after a very long run", "a" + "b".repeat(1 << 19) + "ac");
        suite.extreme(
                "runs of 256 and 65,536 letters",
                "z".repeat(257) + "y".repeat(65_537) + "x".repeat(256) + "w".repeat(65_536));
        suite.extreme("a letter comes back after 497 others", "a" + "b".repeat(497) + "ac");
        suite.extreme("runs of 256 and 244 letters", "z".repeat(256) + "y".repeat(244));
    }

    private static Input drifting(Rand r) {
        int[] letters = r.permutation(26);
        int n = r.between(20, 70);
        var s = new StringBuilder();
        for (int i = 0; i < n; i++) {
            int ahead = r.chance(0.05) ? 6 : r.between(0, 1);
            s.append((char) ('a' + letters[i * 20 / n + ahead]));
        }
        return input(s.toString());
    }

    static void valid(String s) {
        require(s.matches("[a-z]{1,800000}"), "s has 1 to 800,000 lowercase letters");
    }

    static void known(String s) {
        require(s.length() <= 500, "What if the string has 800,000 letters?");
    }
}
