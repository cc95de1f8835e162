import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one equal letter", "z", "z");
        suite.edge("one different letter", "a", "z");
        suite.edge("p is longer", "ab", "aba");
        suite.edge("every window matches", "aaaaa", "aa");
        suite.edge("the same sum of letters", "adbc", "bc");
        suite.edge("the same sums of letters, squares, and cubes", "bcehilno", "adfgjkmp");
        suite.edge("a foreign letter in between", "abxba", "ab");
        suite.edge("counts above 127", "a".repeat(130) + "ba", "b" + "a".repeat(130));
        suite.edge("counts that differ by 256", "a".repeat(256), "b".repeat(256));
        suite.edge(
                "one later letter makes up for many earlier ones",
                "a".repeat(300) + "c" + "b".repeat(300),
                "b".repeat(300));
        suite.edge(
                "one earlier letter makes up for many later ones",
                "z".repeat(300) + "x" + "y".repeat(300),
                "y".repeat(300));
        suite.edge(
                "one other letter beside 64 times a", "a".repeat(64) + "b", "c" + "a".repeat(64));
        suite.edge("equal products of character codes", "cxnl", "ln");
        collision(suite, "products, with a = 0", "djku", "efps");
        collision(suite, "products, with a = 1", "cijt", "deor");
        collision(suite, "products of character codes", "dfpuy", "chnwx");
        collision(suite, "sums of one prime per letter", "kls", "ipq");
        collision(suite, "sums of powers up to the fifth", "afgqrw", "bckmuv");
        String factors = "abcdefgh".repeat(32);
        collision(suite, "products that overflow to 0", factors + "kls", factors + "ipq");
        suite.edge("one Java hash code for letters in order", "afjkllnuvwzz", "fffimnorrxyz");
        suite.random(
                "two letters",
                40,
                r -> input(r.word(r.between(1, 15), "ab"), r.word(r.between(1, 5), "ab")));
        suite.random(
                "four letters",
                30,
                r -> input(r.word(r.between(10, 30), "abcz"), r.word(r.between(1, 4), "abcz")));
        suite.random("all letters, almost anagrams", 30, Tests::nearMisses);
        suite.scale(
                "long windows that often match",
                including(30_000, sizesUpTo(100_000)),
                (r, n) -> input("abz".repeat(n / 3), "zab".repeat(n / 6)));
        suite.extreme(
                "counts that differ by 65,536", "b" + "a".repeat(65_536) + "c", "b".repeat(65_537));
    }

    /// Copies of p, some with one letter changed.
    private static Input nearMisses(Rand r) {
        String letters = "abcdefghijklmnopqrstuvwxyz";
        String p = r.word(r.between(6, 40), letters);
        var s = new StringBuilder(p.repeat(5));
        for (int i = 0; i < 4; i++) {
            s.setCharAt(r.between(0, s.length() - 1), letters.charAt(r.between(0, 25)));
        }
        return input(s.toString(), new StringBuilder(p).reverse().toString());
    }

    /// Both words have the same sum of letters and of their squares. Doubling them makes any XOR
    /// equal, and adding the alphabet makes their sets equal.
    private static void collision(Suite suite, String equal, String one, String other) {
        String all = "abcdefghijklmnopqrstuvwxyz";
        suite.edge("equal sums and " + equal, one, other);
        suite.edge("equal sets, XORs, sums, and " + equal, one + one + all, other + other + all);
    }

    static void valid(String s, String p) {
        require(s.matches("[a-z]{1,100000}"), "s has 1 to 100,000 lowercase letters");
        require(p.matches("[a-z]{1,100000}"), "p has 1 to 100,000 lowercase letters");
    }

    static void known(String s, String p) {
        require(
                s.length() <= 30_000 && p.length() <= 30_000,
                "What if a string has 100,000 letters?");
    }
}
