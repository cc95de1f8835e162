import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("equal letters", "a", "a");
        suite.edge("case matters", "aA", "A");
        suite.edge("t is longer", "a", "aa");
        suite.edge("equal strings", "queue", "queue");
        suite.edge("one letter many times", "aaaaaa", "aaa");
        suite.edge("the ends of the alphabet", "zZaAzZ", "zZ");
        suite.random(
                "two letters",
                50,
                r -> input(r.word(r.between(1, 12), "ab"), r.word(r.between(1, 4), "ab")));
        suite.random(
                "three letters",
                30,
                r -> input(r.word(r.between(6, 14), "abB"), r.word(r.between(2, 5), "abB")));
        suite.random(
                "a few letters are deleted", 30, r -> shortened(r, r.between(14, 22), 4, "ab"));
        suite.extreme("an answer close to the limit", "a".repeat(33) + "b", "a".repeat(13) + "b");
        suite.extreme("an answer above one billion", "a".repeat(33), "a".repeat(16));
        suite.extreme("counts for prefixes exceed 64 bits", "a".repeat(100), "a".repeat(97));
        suite.scale(
                "dead ends on both sides",
                doubling(62, 5),
                (r, n) -> input(around(n / 2 - 1, "bc"), around(n / 4, "cb")));
        suite.scale(
                "almost every letter is needed",
                doubling(62, 5),
                (r, n) -> input("a".repeat(n), "a".repeat(n - 3)));
        suite.extreme(
                "a long string of all letters, a few are deleted",
                shortened(
                        Rand.seeded(1),
                        1_000,
                        9,
                        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"));
        suite.extreme(
                "a long string of two letters, a few are deleted",
                shortened(Rand.seeded(2), 300, 8, "aA"));
        suite.extreme("one letter 1,000 times, three are kept", "z".repeat(1_000), "zzz");
        suite.extreme(
                "one way after countless dead ends",
                "a".repeat(40) + "b" + "a".repeat(200),
                "a".repeat(40) + "b");
    }

    private static String around(int count, String middle) {
        return "a".repeat(count) + middle + "a".repeat(count);
    }

    private static Input shortened(Rand r, int n, int deletions, String letters) {
        String s = r.word(n, letters);
        var t = new StringBuilder(s);
        for (int i = 0; i < deletions; i++) {
            t.deleteCharAt(r.between(0, t.length() - 1));
        }
        return input(s, t.toString());
    }

    static void valid(String s, String t) {
        require(s.matches("[a-zA-Z]{1,1000}"), "s has 1 to 1,000 English letters");
        require(t.matches("[a-zA-Z]{1,1000}"), "t has 1 to 1,000 English letters");
        long[] ways = new long[t.length() + 1];
        ways[0] = 1;
        for (char letter : s.toCharArray()) {
            for (int j = t.length() - 1; j >= 0; j--) {
                if (t.charAt(j) == letter) {
                    ways[j + 1] = Math.min(1L << 40, ways[j + 1] + ways[j]);
                }
            }
        }
        require(
                ways[t.length()] <= Integer.MAX_VALUE,
                "the answer fits in a signed 32-bit integer");
    }
}
