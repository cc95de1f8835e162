import static onsite.tests.Values.*;

import java.util.*;
import java.util.function.IntFunction;
import onsite.tests.*;

/// Few paths that start with each other, and tight quotas, so that paths collide and space runs
/// out.
public final class Tests implements TestSuite {
    /// One row for each level. A method that appears twice is called twice as often.
    private static final String[] METHODS = {
        "upload upload upload sizeOf rename erase",
        "folderSize largestIn largestIn",
        "usedBy usedBy setQuota setQuota overwrite overwrite handOver",
        "copyFile copyFile copyFile copyFile copyFile moveToTrash moveToTrash moveToTrash recover recover emptyTrash usedBy",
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
                "a file named like a folder",
                calls("upload X a/b 1; upload X a 2; erase a; sizeOf a/b; sizeOf a"));
        suite.edge(
                "renamed to a path that's taken",
                calls("upload X a 1; upload X b 2; rename a b; rename a a; sizeOf a; sizeOf b"));
        suite.edge(
                "a refused upload keeps the file",
                calls(
                        "upload X a 1; upload X a 2; upload Y a 3; sizeOf a; erase a; erase a; "
                                + "upload Y a 4; sizeOf a"));
        suite.edge(
                "a folder isn't a file",
                calls(
                        "upload X a/b 1; sizeOf a; erase a; rename a c; upload X a 2; rename a c; "
                                + "sizeOf a/b; sizeOf c/b; rename c a/b/c; rename a/b/c a; sizeOf a"));
        suite.edge(
                "a path is free after a rename",
                calls(
                        "upload X a 1; rename c a; rename c c; rename c d; sizeOf d; rename a b; "
                                + "upload X a 2; sizeOf a; sizeOf b"));
        suite.edge(
                "the longest paths",
                calls(
                        "upload ABCDEFGHIJ abcdefghij/klmnopqrst/uvwxyzabcd/efghijklmn/opqrstuvwx 1000; "
                                + "upload X abcdefghij/klmnopqrst/uvwxyzabcd/efghijklmn/opqrstuvwz 999; "
                                + "sizeOf abcdefghij/klmnopqrst/uvwxyzabcd/efghijklmn/opqrstuvwx"));
        suite.edge(
                "slashes in different places",
                calls(
                        "upload X a/bc 1; upload X ab/c 2; upload X abc 3; sizeOf a/bc; sizeOf ab/c"));
        suite.random("random files", 20, r -> random(r, 1));
    }

    private static void level2(Suite suite) {
        suite.edge(
                "folders with similar names",
                calls(
                        "upload X ab/c 1; upload X a 2; upload X a/b/c 4; upload X b/a/c 8; "
                                + "folderSize a; largestIn a 5; largestIn c 1"));
        suite.edge(
                "equal sizes",
                calls(
                        "upload X a/bc 9; upload X a/b/c 9; upload X a/b 9; upload X a/c 10; "
                                + "largestIn a 5"));
        suite.edge(
                "every depth counts",
                calls(
                        "upload X a/b/c/d/e 1; upload X a/b/c/d 2; upload X a/a/a 4; folderSize a; "
                                + "folderSize a/b/c/d; folderSize a/b/c/d/e; folderSize a/a; folderSize b; "
                                + "largestIn a/b 5"));
        suite.edge(
                "files move between folders",
                calls(
                        "upload X a/a/a 1; upload X a/b 2; upload X b/a 4; folderSize a; "
                                + "largestIn a 5; rename a/a/a b/b; rename a/b b/c; upload X a/b 8; "
                                + "folderSize a; folderSize a/a; erase b/a; largestIn b 5; largestIn a 5"));
        suite.edge(
                "a tie at the limit",
                calls(
                        "upload X a/c 1; upload X a/ba 1; upload X a/b/z 1; upload X a/b 1; "
                                + "largestIn a 1; largestIn a 2; rename a/c a/a; largestIn a 3"));
        suite.edge(
                "a full folder",
                calls(
                        repeat(190, i -> "upload X a/%s %s".formatted(name(i), 1000 - i % 3))
                                + "folderSize a; largestIn a 1000; largestIn a 11"));
        suite.random("random folders", 40, r -> random(r, 2));
    }

    private static void level3(Suite suite) {
        suite.edge(
                "a quota is filled exactly",
                calls("setQuota X 3; upload X a 3; upload X b 1; setQuota X 2; setQuota X 3"));
        suite.edge("a quota of zero", calls("setQuota X 0; upload X a 1; handOver a X; usedBy X"));
        suite.edge(
                "an overwrite frees the old size",
                calls("upload X a 2; setQuota X 3; overwrite a 3; overwrite a 4; usedBy X"));
        suite.edge(
                "half of the folder is theirs",
                calls("upload X a/a 2; upload Y a/b 1; setQuota X 3; handOver a X; usedBy Y"));
        suite.edge(
                "only half of the folder fits",
                calls("upload Y a/a 1; upload Y a/b 1; setQuota X 1; handOver a X; usedBy X"));
        suite.edge(
                "a refused quota keeps the old one",
                calls(
                        "upload X a 3; setQuota X 2; upload X b 1; setQuota X 5; setQuota X 3; "
                                + "upload X c 1; upload X d 1"));
        suite.edge(
                "a quota is replaced",
                calls(
                        "setQuota X 1; setQuota X 5; upload X a 3; setQuota X 3; upload X b 1; "
                                + "upload Y b 9; sizeOf b; setQuota X 1000000; upload X c 1000"));
        suite.edge(
                "refused uploads use no space",
                calls(
                        "setQuota X 3; upload X a 4; sizeOf a; upload X a 1; upload X a 2; "
                                + "upload Y a 2; usedBy X; usedBy Y"));
        suite.edge(
                "erasing frees space",
                calls(
                        "setQuota X 2; upload X a 2; rename a b; usedBy X; erase b; upload X a 3; "
                                + "upload X a 2; setQuota X 0; erase a; setQuota X 0; upload X a 1"));
        suite.edge(
                "overwriting with a full quota",
                calls(
                        "upload X a 3; setQuota X 3; overwrite a 3; overwrite a 4; sizeOf a; "
                                + "overwrite a 1; upload X b 2; overwrite c 1; sizeOf c"));
        suite.edge(
                "the new owner pays",
                calls(
                        "upload X a/a 2; setQuota X 2; setQuota Y 4; handOver a Y; upload X b 2; "
                                + "overwrite a/a 4; overwrite a/a 5; rename a/a c; usedBy Y; erase c; "
                                + "usedBy X; usedBy Y"));
        suite.edge(
                "only the folder is handed over",
                calls(
                        "upload X a 1; upload X ab/c 2; upload X a/b/c/d/e 4; upload Y a/b 8; "
                                + "upload Z a/c 16; handOver a Z; usedBy X; usedBy Y; usedBy Z; handOver a Z; "
                                + "handOver c Y"));
        suite.edge(
                "nothing to hand over with a full quota",
                calls(
                        "upload X a/a 2; setQuota X 2; handOver a X; handOver b X; upload Y a/b 1; "
                                + "handOver a X; usedBy Y"));
        suite.edge(
                "long user names",
                calls("setQuota ABCDEFGHIJ 1; upload ABCDEFGHIZ a 2; usedBy ABCDEFGHIJ; usedBy A"));
        suite.edge(
                "a large folder is handed over",
                calls(
                        repeat(190, i -> "upload X a/%s 1000".formatted(name(i)))
                                + "setQuota Y 189999; handOver a Y; setQuota Y 190000; handOver a Y; usedBy Y"));
        suite.random("random quotas", 80, r -> random(r, 3));
    }

    private static void level4(Suite suite) {
        suite.edge(
                "one of two copies is erased",
                calls("upload X a 2; copyFile X a b; erase a; usedBy X; erase b; usedBy X"));
        suite.edge(
                "a copy is free only for its owner",
                calls(
                        "upload X a 2; setQuota X 2; setQuota Y 1; copyFile X a b; "
                                + "copyFile Y a c"));
        suite.edge(
                "one of two copies is overwritten",
                calls(
                        "upload X a 2; copyFile X a b; setQuota X 3; overwrite a 2; "
                                + "overwrite a 1; sizeOf b; usedBy X"));
        suite.edge(
                "two copies are handed over",
                calls(
                        "upload X a/a 2; copyFile X a/a a/b; copyFile X a/a b; setQuota Y 2; "
                                + "handOver a Y; usedBy X; usedBy Y; folderSize a"));
        suite.edge(
                "the trash takes space",
                calls(
                        "upload X a/a 2; moveToTrash a/a; handOver a Y; usedBy X; emptyTrash Y; "
                                + "emptyTrash X; recover a/a"));
        suite.edge(
                "a copy in the trash",
                calls("upload X a 2; copyFile X a b; moveToTrash a; emptyTrash X"));
        suite.edge(
                "three files from one path",
                calls(
                        "upload X a 1; moveToTrash a; upload X a 2; moveToTrash a; upload Y a 3; "
                                + "recover a; moveToTrash a; emptyTrash Y; recover a; sizeOf a; erase a; "
                                + "recover a; sizeOf a"));
        suite.edge(
                "refused copies",
                calls(
                        "upload X a 1; upload X b 2; copyFile Y c d; copyFile Y a b; copyFile X a a; "
                                + "setQuota Y 0; copyFile Y a c; sizeOf b; sizeOf c; usedBy Y"));
        suite.edge(
                "a copy of a copy",
                calls(
                        "upload X a 2; copyFile Y a b; setQuota X 2; copyFile X b c; erase a; "
                                + "rename c d; copyFile X d e; usedBy X; usedBy Y"));
        suite.edge(
                "equal sizes aren't shared",
                calls(
                        "upload X a 2; upload X b 2; copyFile X a c; usedBy X; overwrite c 2; "
                                + "usedBy X; copyFile X a d; erase a; upload X a 2; usedBy X"));
        suite.edge(
                "a copy isn't an overwritten file",
                calls(
                        "upload X a 2; copyFile Y a b; setQuota Y 2; overwrite a 2; copyFile Y a c; "
                                + "overwrite b 1; sizeOf a; usedBy X"));
        suite.edge(
                "another user's copy doesn't hold space",
                calls(
                        "upload X a 2; copyFile Y a b; setQuota X 3; setQuota Y 2; overwrite a 3; "
                                + "usedBy X; sizeOf b"));
        suite.edge(
                "a refused overwrite keeps sharing",
                calls(
                        "upload X a 2; copyFile X a b; setQuota X 2; overwrite a 1; usedBy X; erase b; "
                                + "usedBy X"));
        suite.edge(
                "a copy in the trash keeps its content",
                calls(
                        "upload X a 2; copyFile X a b; moveToTrash b; setQuota X 3; overwrite a 2; "
                                + "overwrite a 1; usedBy X; recover b; sizeOf b"));
        suite.edge(
                "a copy of something in the trash is free",
                calls(
                        "upload X a 2; copyFile Y a b; moveToTrash a; setQuota X 2; copyFile X b c; "
                                + "erase c; usedBy X"));
        suite.edge(
                "the new owner has the content already",
                calls(
                        "upload X a/a 2; copyFile Y a/a b; setQuota Y 2; handOver a Y; usedBy X; "
                                + "handOver a X; moveToTrash b; handOver a Y; usedBy Y; emptyTrash Y"));
        suite.edge(
                "copies of two owners are handed over",
                calls(
                        "upload X a/a 2; copyFile Y a/a a/b; copyFile Y a/a a/c; moveToTrash a/c; "
                                + "setQuota Z 2; handOver a Z; usedBy X; usedBy Y; usedBy Z; recover a/c; "
                                + "usedBy Y"));
        suite.edge(
                "the trash counts for every quota",
                calls(
                        "upload X a 2; moveToTrash a; setQuota X 1; setQuota X 3; upload X b 2; "
                                + "upload Y c/a 2; copyFile X c/a b; handOver c X; upload X b 1; "
                                + "overwrite b 2; recover a; usedBy X"));
        suite.edge(
                "the trash is invisible",
                calls(
                        "upload X a/a 2; moveToTrash a/a; sizeOf a/a; folderSize a; largestIn a 5; "
                                + "rename a/a b; overwrite a/a 1; copyFile X a/a b; erase a/a; "
                                + "moveToTrash a/a; recover a/a; largestIn a 5; recover a/a"));
        suite.edge(
                "erased files can't be recovered",
                calls(
                        "upload X a 2; erase a; recover a; emptyTrash X; upload X a 1; overwrite a 3; "
                                + "rename a b; moveToTrash b; recover a; recover b; sizeOf b"));
        suite.edge(
                "a refused recovery keeps the trash",
                calls(
                        "upload X a 1; moveToTrash a; upload X a 2; moveToTrash a; upload Y a 4; "
                                + "recover a; rename a b; recover a; sizeOf a; emptyTrash X; usedBy Y"));
        suite.edge(
                "the trash is ordered by arrival",
                calls(
                        "upload X a 1; upload Y b 2; rename a c; rename b a; moveToTrash a; "
                                + "rename c a; moveToTrash a; recover a; sizeOf a"));
        suite.edge(
                "two copies in the trash",
                calls(
                        "upload X a 2; copyFile X a b; copyFile Y a c; moveToTrash a; moveToTrash b; "
                                + "moveToTrash c; emptyTrash X; emptyTrash X; recover c; usedBy Y"));
        suite.edge(
                "one file is in the trash twice",
                calls(
                        "upload X b 2; copyFile X b a; moveToTrash a; upload X a 1; moveToTrash a; "
                                + "copyFile X b a; moveToTrash a; recover a; erase a; recover a; sizeOf a; "
                                + "erase a; recover a; sizeOf a"));
        suite.edge(
                "a recovered copy is still a copy",
                calls(
                        "upload X a/a 2; copyFile X a/a a/b; moveToTrash a/b; recover a/b; usedBy X; "
                                + "folderSize a; largestIn a 5; handOver a Y; moveToTrash a/b; emptyTrash X; "
                                + "recover a/b"));
        suite.edge(
                "a deep trash",
                calls(
                        repeat(48, i -> "upload X a %s; moveToTrash a".formatted(i))
                                + repeat(
                                        33,
                                        i -> "recover a; sizeOf a; rename a %s".formatted(name(i)))
                                + "emptyTrash X"));
        suite.random("random copies", 120, r -> random(r, 4));
        suite.random("one path and the trash", 30, Tests::trash);
        suite.random("copies under tight quotas", 30, Tests::tightQuotas);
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

    /// The methods up to a level.
    private static String[] methods(int level) {
        return String.join(" ", Arrays.copyOf(METHODS, level)).split(" ");
    }

    private static Input random(Rand r, int level) {
        var calls = constructed().call("upload", "X", "a/b", 2).call("upload", "Y", "a/c", 3);
        String[] paths = {"a", "a/b", "a/b", "a/c", "a/b/c", "a/bc", "ab/c"};
        for (int left = r.between(15, 60); left > 0; left--) {
            String method = r.pick(methods(level));
            String user = r.pick("X", "Y");
            String path = r.pick(paths);
            String folder = r.pick("a", "a", "a", "a/b", "ab");
            int size = r.between(1, 4);
            switch (method) {
                case "upload" -> calls.call(method, user, path, size);
                case "rename" -> calls.call(method, path, r.pick(paths));
                case "folderSize" -> calls.call(method, folder);
                case "largestIn" -> calls.call(method, folder, size);
                case "usedBy", "emptyTrash" -> calls.call(method, user);
                case "setQuota" -> calls.call(method, user, r.between(2, 9));
                case "overwrite" -> calls.call(method, path, size);
                case "handOver" -> calls.call(method, folder, user);
                case "copyFile" -> calls.call(method, user, path, r.pick(paths));
                default -> calls.call(method, path);
            }
        }
        return input(calls.build());
    }

    /// Copies and new files go from one path into the trash, and some come back.
    private static Input trash(Rand r) {
        var calls = constructed().call("upload", "X", "b", 10);
        for (int size = r.between(3, 6); size > 0; size--) {
            if (r.chance(0.4)) {
                calls.call("copyFile", r.pick("X", "Y"), "b", "a");
            } else {
                calls.call("upload", r.pick("X", "Y"), "a", size);
            }
            calls.call("moveToTrash", "a");
        }
        for (int left = r.between(2, 5); left > 0; left--) {
            calls.call("recover", "a").call("sizeOf", "a").call("erase", r.pick("a", "a", "b"));
            calls.call(r.pick("usedBy", "usedBy", "emptyTrash"), r.pick("X", "Y"));
        }
        return input(calls.build());
    }

    /// Two users with little room, and a look at their usage after each change.
    private static Input tightQuotas(Rand r) {
        String[] paths = {"a/a", "a/b", "b"};
        var calls = constructed().call("upload", "X", "b", 2);
        calls.call("setQuota", "X", r.between(2, 5)).call("setQuota", "Y", r.between(2, 5));
        for (int left = r.between(20, 40); left > 0; left--) {
            String user = r.pick("X", "Y");
            String path = r.pick(paths);
            switch (r.between(0, 10)) {
                case 0 -> calls.call("upload", user, path, r.between(1, 3));
                case 1 -> calls.call("overwrite", path, r.between(1, 3));
                case 2 -> calls.call("handOver", "a", user);
                case 3 -> calls.call("emptyTrash", user);
                case 4, 5, 6 -> calls.call(r.pick("moveToTrash", "recover", "erase"), path);
                default -> calls.call("copyFile", user, path, r.pick(paths));
            }
            calls.call("usedBy", "X").call("usedBy", "Y");
        }
        return input(calls.build());
    }

    static void valid(Calls drive) {
        within(drive.calls().size(), 1, 200, "the number of calls");
        for (Calls.Call call : drive.calls()) {
            int userAt =
                    switch (call.method()) {
                        case "upload", "usedBy", "setQuota", "copyFile", "emptyTrash" -> 0;
                        case "handOver" -> 1;
                        default -> -1;
                    };
            for (int i = 0; i < call.arguments().size(); i++) {
                if (i == userAt) {
                    require(
                            call.stringAt(i).matches("[A-Z]{1,10}"),
                            "a user has 1 to 10 capital letters");
                } else if (call.arguments().get(i) instanceof String path) {
                    require(
                            path.matches("[a-z]{1,10}(/[a-z]{1,10}){0,4}"),
                            "a path is 1 to 5 names of 1 to 10 lowercase letters, joined by /");
                } else if (call.method().equals("setQuota")) {
                    within(call.intAt(i), 0, 1_000_000, "quota");
                } else {
                    within(call.intAt(i), 1, 1_000, "every size and limit");
                }
            }
        }
    }

    private static void within(int value, int low, int high, String name) {
        require(low <= value && value <= high, name + " is between " + low + " and " + high);
    }
}
