import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz";

    @Override
    public void define(Suite suite) {
        suite.edge("no words yet", calls("search a", "startsWith a"));
        suite.edge("a word of one letter", calls("insert a", "search a", "startsWith a"));
        suite.edge("a prefix isn't a word", calls("insert log", "search lo", "startsWith lo"));
        suite.edge("a longer argument", calls("insert log", "search logs", "startsWith logs"));
        suite.edge("a suffix isn't a prefix", calls("insert log", "startsWith og", "search g"));
        suite.edge(
                "the shorter word comes first",
                calls("insert ab", "insert abc", "search ab", "search abc", "search a"));
        suite.edge(
                "the longer word comes first",
                calls("insert abc", "search ab", "insert ab", "search ab", "search abc"));
        suite.edge(
                "two words share a prefix",
                calls("insert node", "insert note", "search node", "search note", "search no"));
        suite.edge(
                "the letters of two words are mixed",
                calls("insert ab", "insert cd", "search ad", "startsWith cb"));
        suite.edge("a word is inserted twice", calls("insert ab", "insert ab", "search ab"));
        suite.edge(
                "a lookup adds nothing",
                calls("search ab", "startsWith ab", "startsWith a", "search ab"));
        suite.edge(
                "the first and the last letter",
                calls("insert az", "insert za", "search az", "search za", "startsWith zz"));
        String longest = Rand.seeded(1).word(1_999, ALPHABET);
        suite.edge(
                "the longest word",
                calls(
                        "insert " + longest + "a",
                        "search " + longest,
                        "startsWith " + longest,
                        "startsWith " + longest + "b",
                        "search " + longest + "a"));
        suite.edge(
                "different words with the same hash code",
                calls("insert rnhtnbqh", "search gzfgtwso", "startsWith gzfgtwso"));
        suite.edge(
                "a Thue-Morse word and its opposite",
                calls(
                        "insert " + thueMorse("ab"),
                        "search " + thueMorse("ba"),
                        "startsWith " + thueMorse("ba")));
        suite.edge(
                "a word is inserted 256 times",
                calls(("insert ab,".repeat(256) + "search ab,startsWith a").split(",")));
        suite.random("two letters", 60, r -> mixed(r, r.between(5, 25), 4, "ab"));
        suite.random("all letters", 20, r -> mixed(r, r.between(60, 120), 2, ALPHABET));
        suite.random("long words that differ in one letter", 30, Tests::alike);
        suite.scale("prefixes that miss in their last letter", sizesUpTo(30_000), Tests::misses);
        suite.extreme("many words that share almost nothing", unrelated(Rand.seeded(2)));
    }

    /// Calls written as `insert word`.
    private static Calls calls(String... calls) {
        var trie = constructed();
        for (String call : calls) {
            String[] parts = call.split(" ");
            trie.call(parts[0], parts[1]);
        }
        return trie.build();
    }

    private static Input mixed(Rand r, int n, int lengthMax, String letters) {
        var trie = constructed();
        for (int i = 0; i < n; i++) {
            String word = r.word(r.between(1, lengthMax), letters);
            trie.call(r.pick("insert", "search", "startsWith"), word);
        }
        return input(trie.build());
    }

    /// Half of the calls insert words that begin alike, and most others look for a missing prefix.
    /// Both come in order, so that cache misses don't distort the growth.
    private static Input misses(Rand r, int n) {
        var trie = constructed();
        for (int i = 0; i < n / 2; i++) {
            trie.call("insert", spelled(i) + "m");
        }
        for (int i = 0; i < n / 2; i++) {
            String last = r.chance(0.05) ? "m" : r.word(1, "az");
            trie.call(i % 16 == 0 ? "search" : "startsWith", spelled(i) + last);
        }
        return input(trie.build());
    }

    /// A common prefix, and then one letter for each of five decimal digits.
    private static String spelled(int number) {
        var word = new StringBuilder("config");
        for (int place = 10_000; place > 0; place /= 10) {
            word.append((char) ('a' + number / place % 10));
        }
        return word.toString();
    }

    private static String thueMorse(String letters) {
        var text = new StringBuilder();
        for (int i = 0; i < 1_024; i++) {
            text.append(letters.charAt(Integer.bitCount(i) % 2));
        }
        return text.toString();
    }

    private static Input alike(Rand r) {
        String base = r.word(r.between(15, 90), ALPHABET);
        int[] places = r.ints(3, 0, base.length() - 1);
        var trie = constructed();
        for (int i = 0; i < 20; i++) {
            var word = new StringBuilder(base);
            word.setCharAt(r.pick(places), r.word(1, "aq").charAt(0));
            word.setLength(base.length() - r.between(0, 1));
            trie.call(r.pick("insert", "search", "startsWith"), word.toString());
        }
        return input(trie.build());
    }

    /// More than 100,000 different prefixes.
    private static Input unrelated(Rand r) {
        String[] words = r.words(3_000, 40, 40, ALPHABET);
        var trie = constructed();
        for (String word : words) {
            trie.call("insert", word);
        }
        for (int i = 0; i < words.length; i += 10) {
            trie.call("search", words[i]).call("search", words[i].substring(0, 39));
            trie.call("startsWith", r.word(r.between(2, 7), ALPHABET));
        }
        return input(trie.build());
    }

    static void valid(Calls trie) {
        int calls = trie.calls().size();
        require(
                calls >= 1 && calls <= 30_000,
                "there are 1 to 30,000 calls after the constructor, not " + calls);
        int characters = 0;
        for (Calls.Call call : trie.calls()) {
            String word = call.stringAt(0);
            require(
                    !word.isEmpty() && word.length() <= 2_000,
                    "every word and prefix has 1 to 2,000 characters, not " + word.length());
            require(
                    word.chars().allMatch(c -> c >= 'a' && c <= 'z'),
                    "every word and prefix has only the letters a to z, unlike '" + word + "'");
            characters += word.length();
        }
        require(
                characters <= 1_000_000,
                "all arguments together have at most 1,000,000 characters, not " + characters);
    }
}
