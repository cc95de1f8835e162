import static onsite.tests.Values.*;

import java.util.*;
import java.util.function.IntFunction;
import onsite.tests.*;

/// Few feeds and tags, shuffled IDs and short pages, so that bookmarks stop in the middle of a
/// feed.
public final class Tests implements TestSuite {
    /// One row for each level. A method that appears twice is called twice as often.
    private static final String[] METHODS = {
        "post post post post post readPage countEntries",
        "newestMatches newestMatches",
        "openBookmark copyBookmark readNext readNext readNext readNext readNext retag retag",
        "deleteEntry deleteEntry mergeFeeds mergeFeeds readNext",
    };

    @Override
    public void define(Suite suite) {
        level1(suite);
        level2(suite);
        level3(suite);
        level4(suite);
        suite.fuzz(1_000);
    }

    private static void level1(Suite suite) {
        suite.edge(
                "an ID from another feed",
                calls("post A 1 x; post B 1 y; countEntries B; readPage B 0 1"));
        suite.edge(
                "IDs out of order",
                calls(
                        "post A 3 x; post A 1 x; post A 2 x; readPage A 0 2; readPage A 2 2; "
                                + "readPage A 3 2; readPage A 9 2"));
        suite.edge(
                "a refused post keeps the entry's place",
                calls(
                        "post A 2 x; post A 1 x; post A 2 y; post B 2 x; readPage A 0 5; countEntries A"));
        suite.edge(
                "pages count only their own feed",
                calls(
                        "post B 1 x; post A 10 x; post B 3 x; post A 9 x; post A 5 x; readPage A 1 1; "
                                + "readPage A 1 2; readPage A 0 5"));
        suite.edge(
                "long names and large numbers",
                calls(
                        "post ABCDEFGHIJ 1000 abcdefghij,klmnopqrst,uvwxyz,a,b; "
                                + "post ABCDEFGHIZ 1000 x; countEntries ABCDEFGHIZ; "
                                + "readPage ABCDEFGHIJ 0 1000; readPage ABCDEFGHIJ 1000 1000"));
        suite.edge(
                "a long feed",
                calls(
                        repeat(190, i -> "post A %s x".formatted(i * 37 % 1000))
                                + "post B 37 x; countEntries A; readPage A 0 1000; readPage A 150 11"));
        suite.random("random pages", 20, r -> random(r, 1));
    }

    private static void level2(Suite suite) {
        suite.edge(
                "a tag inside another",
                calls("post A 1 xy; post A 2 y,x; newestMatches A x 5; newestMatches A -x 5"));
        suite.edge(
                "empty and impossible queries",
                calls(
                        "post A 1 x; post A 2 y; newestMatches A _ 5; newestMatches A x,-x 5; "
                                + "newestMatches A x,x 1"));
        suite.edge(
                "every condition counts",
                calls(
                        "post A 1 a,b,c,d,e; post A 2 d,c,b,a; post A 3 e,b,c,d; post A 4 f; "
                                + "newestMatches A e,d,c,b,a 5; newestMatches A a,b,c,d,-e 5; "
                                + "newestMatches A -a,-f 5; newestMatches A -v,-w,-x,-y,-e 5"));
        suite.edge(
                "conditions that repeat or contradict",
                calls(
                        "post A 1 x; post A 2 y; newestMatches A -x,x 5; newestMatches A -x,-x 5; "
                                + "newestMatches A x,-x,x 5; newestMatches A z 5; newestMatches A -z 5"));
        suite.edge(
                "long tags that look alike",
                calls(
                        "post A 1 abcdefghij; post A 2 abcdefghiz; post A 3 bcdefghij,a; "
                                + "newestMatches A abcdefghij 5; newestMatches A bcdefghij 5; "
                                + "newestMatches A -abcdefghiz 5"));
        suite.edge(
                "the limit applies after the query",
                calls(
                        "post A 9 x; post A 1 x; post A 5 y; post B 7 x; newestMatches A x 1; "
                                + "newestMatches C _ 1; readPage A 0 5"));
        suite.edge(
                "a refused post keeps the entry's tags",
                calls("post A 1 x; post A 1 y; newestMatches A x 5; newestMatches A y 5"));
        suite.edge(
                "a match far down the feed",
                calls(
                        "post A 1000 y; "
                                + repeat(190, i -> "post A %s x".formatted(i))
                                + "newestMatches A y 1; newestMatches A -y 1000"));
        suite.random("random queries", 40, r -> random(r, 2));
    }

    private static void level3(Suite suite) {
        suite.edge(
                "a post after the end",
                calls(
                        "openBookmark p A _; readNext p 1; post A 2 x; readNext p 5; post A 1 x; "
                                + "openBookmark p B x; readNext p 5; readNext q 1"));
        suite.edge(
                "new tags on both sides",
                calls(
                        "post A 1 y; post A 2 x; post A 3 y; openBookmark p A x; readNext p 5; "
                                + "readNext p 5; retag 1 x; retag 3 x; readNext p 5"));
        suite.edge(
                "a returned entry stops matching",
                calls(
                        "post A 1 x; post A 2 x; openBookmark p A x; readNext p 1; retag 1 y; "
                                + "readNext p 1"));
        suite.edge(
                "copies move separately",
                calls(
                        "post A 1 x; post A 2 x; openBookmark p A _; readNext p 1; "
                                + "copyBookmark p q; readNext p 1; copyBookmark p q; copyBookmark r s; "
                                + "readNext q 5"));
        suite.edge(
                "a taken name keeps its bookmark",
                calls(
                        "post A 1 x; post A 2 x; post B 3 y; openBookmark p A x; readNext p 1; "
                                + "openBookmark p A x; openBookmark p B y; copyBookmark p p; readNext p 5"));
        suite.edge(
                "a refused copy changes nothing",
                calls(
                        "post A 1 x; post B 2 x; readNext q 1; copyBookmark p q; openBookmark q B _; "
                                + "openBookmark p A _; copyBookmark p q; copyBookmark r q; readNext q 5"));
        suite.edge(
                "a copy keeps the feed and the query",
                calls(
                        "post B 1 y; post B 2 x; post B 3 y; post B 4 x; openBookmark p B x; "
                                + "readNext p 1; copyBookmark p q; copyBookmark q r; retag 1 x; readNext q 5; "
                                + "readNext r 5; readNext p 5"));
        suite.edge(
                "a read that returns nothing passes nothing",
                calls(
                        "post A 1 y; post A 2 y; openBookmark p A x; readNext p 5; retag 1 x; "
                                + "readNext p 5"));
        suite.edge(
                "a full page passes nothing newer",
                calls(
                        "post A 1 x; post A 2 y; post A 3 x; openBookmark p A x; readNext p 1; "
                                + "retag 2 x; readNext p 5"));
        suite.edge(
                "an entry between two returned ones",
                calls(
                        "post A 3 x; post A 2 y; post A 1 x; openBookmark p A x; readNext p 2; "
                                + "retag 2 x; retag 3 y; retag 3 x; readNext p 5"));
        suite.edge(
                "new tags replace the old ones",
                calls(
                        "retag 1 x; post A 1 x,y; post A 2 z; openBookmark p A x; retag 1 z,y; "
                                + "retag 2 z; newestMatches A x 5; newestMatches A z 5; readNext p 5; "
                                + "readPage A 0 5"));
        suite.edge(
                "entries with the same tags",
                calls(
                        "post A 1 x; post B 2 x; post B 3 x; retag 2 y; newestMatches A x 5; "
                                + "newestMatches B x 5"));
        suite.edge(
                "two bookmarks with one query",
                calls(
                        "post A 1 x; post A 2 y; openBookmark abcdefghij A -y; "
                                + "openBookmark abcdefghiz A -y; readNext abcdefghij 5; readNext abcdefghiz 5; "
                                + "retag 2 z; readNext abcdefghij 5"));
        suite.edge(
                "a long read",
                calls(
                        repeat(190, i -> "post A %s x".formatted(1001 - i))
                                + "openBookmark p A x; readNext p 11; readNext p 1000; retag 1000 x; "
                                + "readNext p 1"));
        suite.random("random bookmarks", 80, r -> random(r, 3));
    }

    private static void level4(Suite suite) {
        suite.edge(
                "the bookmark's entry is deleted",
                calls(
                        "post A 1 x; post A 2 x; post A 3 x; openBookmark p A _; readNext p 2; "
                                + "deleteEntry 2; readNext p 5"));
        suite.edge(
                "a deleted ID",
                calls(
                        "post A 1 x; deleteEntry 1; deleteEntry 1; retag 1 y; post A 1 x; "
                                + "countEntries A"));
        suite.edge(
                "bookmarks on both feeds",
                calls(
                        "post A 1 x; post B 2 x; post A 3 x; post B 4 x; openBookmark p A _; "
                                + "openBookmark q B _; readNext p 2; readNext q 2; mergeFeeds A B; "
                                + "readNext p 1; readNext p 5; readNext q 5; readPage B 0 5"));
        suite.edge(
                "a read after a merge passes older entries",
                calls(
                        "post B 1 y; post B 2 x; post B 3 y; post A 4 x; openBookmark p A x; "
                                + "readNext p 1; mergeFeeds B A; readNext p 1; retag 1 x; retag 3 x; "
                                + "readNext p 5"));
        suite.edge(
                "a name comes back after a merge",
                calls(
                        "openBookmark p A _; post A 1 x; mergeFeeds A B; post A 2 x; post B 3 x; "
                                + "readNext p 5; mergeFeeds A B; readNext p 5"));
        suite.edge(
                "an old name brings older entries",
                calls(
                        "post A 1 x; openBookmark p A _; mergeFeeds A B; post C 2 x; post B 3 x; "
                                + "mergeFeeds C A; readNext p 5; mergeFeeds B A; readNext p 5"));
        suite.edge(
                "the same name twice",
                calls("post A 1 x; openBookmark p A _; mergeFeeds A A; readNext p 1"));
        suite.edge(
                "no method sees a deleted entry",
                calls(
                        "deleteEntry 1; post A 1 x; post A 2 x; post A 3 x; openBookmark p A _; "
                                + "deleteEntry 1; readPage A 1 1; deleteEntry 3; newestMatches A _ 1; "
                                + "readNext p 1; mergeFeeds A B; readPage B 0 5"));
        suite.edge(
                "a post after the newest entry is deleted",
                calls(
                        "post A 1 x; post A 2 x; openBookmark p A _; readNext p 5; deleteEntry 2; "
                                + "deleteEntry 1; post A 3 x; readNext p 5"));
        suite.edge(
                "a deletion doesn't undo passing",
                calls(
                        "post A 1 y; post A 2 x; openBookmark p A x; readNext p 1; deleteEntry 2; "
                                + "retag 1 x; readNext p 5"));
        suite.edge(
                "merged entries keep their order",
                calls(
                        "post B 9 x; post A 5 x; post B 7 x; post A 1 x; retag 9 y; mergeFeeds A B; "
                                + "post B 3 x; readPage B 0 9; newestMatches B _ 9; countEntries A; post A 5 x"));
        suite.edge(
                "entries change after two merges",
                calls(
                        "post A 1 x; post A 2 x; mergeFeeds A B; mergeFeeds B C; post A 3 x; "
                                + "retag 1 y; deleteEntry 2; newestMatches C y 5; countEntries C; "
                                + "countEntries A"));
        suite.edge(
                "bookmarks leave an empty feed",
                calls(
                        "openBookmark p A _; post B 1 x; mergeFeeds A B; post A 2 x; readNext p 5; "
                                + "mergeFeeds C D"));
        suite.edge(
                "the same name keeps the progress",
                calls(
                        "post A 1 x; post A 2 x; openBookmark p A _; readNext p 1; mergeFeeds A A; "
                                + "readNext p 5; countEntries A"));
        suite.edge(
                "merged there and back",
                calls(
                        "post A 1 x; post A 2 x; openBookmark p A _; readNext p 1; mergeFeeds A B; "
                                + "mergeFeeds B A; readNext p 5"));
        suite.edge(
                "a merge keeps skipped entries passed",
                calls(
                        "post A 1 y; post B 2 x; post A 3 x; openBookmark p A x; readNext p 1; "
                                + "mergeFeeds A B; retag 1 x; readNext p 5"));
        suite.edge(
                "an older page doesn't move a bookmark back",
                calls(
                        "post B 1 x; post A 2 y; post A 3 x; post B 4 x; openBookmark p A x; "
                                + "readNext p 1; mergeFeeds B A; readNext p 1; retag 2 x; readNext p 5"));
        suite.edge(
                "an empty read after a merge",
                calls(
                        "post B 1 y; post A 2 x; openBookmark p A x; readNext p 1; mergeFeeds B A; "
                                + "readNext p 5; retag 1 x; readNext p 5"));
        suite.edge(
                "a read passes entries from every merged feed",
                calls(
                        "post B 1 y; post C 2 y; post A 3 x; openBookmark p A x; mergeFeeds B A; "
                                + "mergeFeeds C A; readNext p 1; retag 1 x; retag 2 x; readNext p 5"));
        suite.edge(
                "a read passes nothing in a feed that's merged later",
                calls(
                        "post C 1 x; post B 2 x; post A 3 x; openBookmark p A _; readNext p 5; "
                                + "mergeFeeds A B; readNext p 5; mergeFeeds B C; readNext p 5"));
        suite.edge(
                "a reused name brings unread entries",
                calls(
                        "post A 1 x; mergeFeeds A B; post A 2 x; post B 3 x; openBookmark p B _; "
                                + "readNext p 5; openBookmark q A _; readNext q 5; mergeFeeds A B; "
                                + "readNext p 5; readNext q 5"));
        suite.edge(
                "copies before and after a merge",
                calls(
                        "post B 1 x; post A 2 x; post B 3 x; openBookmark p A _; readNext p 1; "
                                + "copyBookmark p q; mergeFeeds A B; copyBookmark p r; readNext p 5; "
                                + "readNext q 5; readNext r 5"));
        suite.edge(
                "a long chain of merges",
                calls(
                        repeat(40, i -> "post %s %s x".formatted(capitalName(41 - i), i))
                                + "openBookmark p HA _; "
                                + repeat(
                                        39,
                                        i ->
                                                "readNext p 1; mergeFeeds %s %s"
                                                        .formatted(
                                                                capitalName(i), capitalName(i + 1)))
                                + "readNext p 1000"));
        suite.random("random merges", 120, r -> random(r, 4));
        suite.random("feeds merge between short reads", 30, Tests::shortReads);
    }

    /// Parses calls such as `first 1 a; second 2 _`, where `_` is the empty string.
    private static Calls calls(String text) {
        var calls = constructed();
        for (String call : text.split("; ")) {
            String[] words = call.split(" ");
            var arguments = new Object[words.length - 1];
            for (int i = 1; i < words.length; i++) {
                String word = words[i].replace("_", "");
                arguments[i - 1] = word.matches("-?\\d+") ? Integer.valueOf(word) : word;
            }
            calls.call(words[0], arguments);
        }
        return calls.build();
    }

    /// The calls that `text` gives for 1 to `count`, each followed by a separator.
    private static String repeat(int count, IntFunction<String> text) {
        var all = new StringBuilder();
        for (int i = 1; i <= count; i++) {
            all.append(text.apply(i)).append("; ");
        }
        return all.toString();
    }

    /// A different name for each number, out of order: `ha`, `oa`, `va`, `ca`, and so on.
    private static String name(int number) {
        return "" + (char) ('a' + number * 7 % 26) + (char) ('a' + number / 26);
    }

    private static String capitalName(int number) {
        return name(number).toUpperCase(Locale.ROOT);
    }

    /// The methods up to a level.
    private static String[] methods(int level) {
        return String.join(" ", Arrays.copyOf(METHODS, level)).split(" ");
    }

    private static Input random(Rand r, int level) {
        var calls = constructed();
        if (level >= 3) {
            calls.call("openBookmark", "p", "A", r.pick("", "x", "-y"));
        }
        int[] ids = r.distinctInts(61, 1, 99);
        int posts = 0;
        for (int left = r.between(20, 60); left > 0; left--) {
            String method = posts < 4 ? "post" : r.pick(methods(level));
            String feed = r.pick("A", "A", "A", "B", "B", "C");
            String bookmark = r.pick("p", "p", "q");
            String tags = r.pick("x", "x", "y", "y,x", "xy");
            String query = r.pick("", "x", "x", "-y", "x,y", "-y,x");
            int oldId = ids[r.between(0, posts)];
            int limit = r.pick(1, 1, 2, 5);
            switch (method) {
                case "post" -> calls.call(method, feed, r.chance(0.1) ? oldId : ids[posts++], tags);
                case "readPage" -> calls.call(method, feed, r.between(0, 3), limit);
                case "countEntries" -> calls.call(method, feed);
                case "newestMatches" -> calls.call(method, feed, query, limit);
                case "openBookmark" -> calls.call(method, bookmark, feed, query);
                case "copyBookmark" -> calls.call(method, bookmark, r.pick("p", "q", "q"));
                case "readNext" -> calls.call(method, bookmark, limit);
                case "retag" -> calls.call(method, oldId, tags);
                case "deleteEntry" -> calls.call(method, oldId);
                default -> calls.call(method, feed, r.pick("A", "B", "C"));
            }
        }
        return input(calls.build());
    }

    /// Two bookmarks read while feeds merge. In the end, all entries match and are in one feed,
    /// which shows what each bookmark has passed.
    private static Input shortReads(Rand r) {
        String[] feeds = {"A", "B", "C"};
        var calls = constructed();
        calls.call("openBookmark", "p", "A", "x").call("openBookmark", "q", "B", "x");
        int posts = r.between(10, 20);
        for (int id = 1; id <= posts; id++) {
            calls.call("post", r.pick(feeds), id, r.pick("x", "y"));
            switch (r.between(0, 7)) {
                case 0, 1 -> calls.call("mergeFeeds", r.pick(feeds), r.pick(feeds));
                case 2 -> calls.call("deleteEntry", r.between(1, id));
                case 3 -> calls.call("retag", r.between(1, id), r.pick("x", "y"));
                default -> calls.call("readNext", r.pick("p", "q"), r.between(1, 2));
            }
        }
        for (int id = 1; id <= posts; id++) {
            calls.call("retag", id, "x");
        }
        calls.call("mergeFeeds", "A", "C").call("mergeFeeds", "B", "C");
        return input(calls.call("readNext", "p", 20).call("readNext", "q", 20).build());
    }

    static void valid(Calls feeds) {
        within(feeds.calls().size(), 1, 200, "the number of calls");
        for (Calls.Call call : feeds.calls()) {
            List<String> kinds =
                    switch (call.method()) {
                        case "post" -> List.of("feed", "id", "tags");
                        case "readPage" -> List.of("feed", "skip", "limit");
                        case "newestMatches" -> List.of("feed", "query", "limit");
                        case "openBookmark" -> List.of("bookmark", "feed", "query");
                        case "readNext" -> List.of("bookmark", "limit");
                        case "copyBookmark" -> List.of("bookmark", "bookmark");
                        case "retag", "deleteEntry" -> List.of("id", "tags");
                        default -> List.of("feed", "feed");
                    };
            for (int i = 0; i < call.arguments().size(); i++) {
                String kind = kinds.get(i);
                if (call.arguments().get(i) instanceof String text) {
                    validText(kind, text);
                } else {
                    within(call.intAt(i), kind.equals("skip") ? 0 : 1, 1_000, kind);
                }
            }
        }
    }

    private static void validText(String kind, String text) {
        switch (kind) {
            case "feed" ->
                    require(text.matches("[A-Z]{1,10}"), "a feed has 1 to 10 capital letters");
            case "bookmark" ->
                    require(
                            text.matches("[a-z]{1,10}"),
                            "a bookmark has 1 to 10 lowercase letters");
            case "query" ->
                    require(
                            text.matches("(-?[a-z]{1,10}(,-?[a-z]{1,10}){0,4})?"),
                            "a query has 0 to 5 conditions");
            default -> {
                List<String> tags = List.of(text.split(","));
                require(
                        text.matches("[a-z]{1,10}(,[a-z]{1,10}){0,4}")
                                && Set.copyOf(tags).size() == tags.size(),
                        "an entry has 1 to 5 different tags of 1 to 10 lowercase letters");
            }
        }
    }

    private static void within(int value, int low, int high, String name) {
        require(low <= value && value <= high, name + " is between " + low + " and " + high);
    }
}
