package onsite.workshop.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The collections library `github.com/emirpasic/gods`, which LeetCode provides: version 1, and
/// version 2 with generics. Its source is in `gods.txt`, which `scripts/vendor-gods.sh` writes.
final class GoGodsCollections {
    /// Names the folder of the compiled packages. Change it together with `gods.txt`.
    static final String VERSION = "gods-1.18.1-2.0.0-alpha";

    /// A constant that we add to every package. Mentioning it makes an import count as used.
    static final String MEMBER = "OnsiteMember";

    /// The packages that solutions can use without importing them.
    static final List<String> NAMES = List.of("""
                    arraylist arrayqueue arraystack avltree binaryheap btree circularbuffer \
                    doublylinkedlist hashbidimap hashmap hashset linkedhashmap linkedhashset \
                    linkedlistqueue linkedliststack priorityqueue redblacktree singlylinkedlist \
                    treebidimap treemap treeset utils\
                    """.split(" "));

    private static final String ROOT = "github.com/emirpasic/gods/";
    private static final int GENERIC_MINOR_MIN = 21;
    private static final Pattern IMPORTED = Pattern.compile("[\"`](" + Pattern.quote(ROOT) + "[\\w/]++)[\"`]");
    private static final Pattern FILE = Pattern.compile("(?m)^-- (\\S+)/(\\S+) --\\R");

    private GoGodsCollections() {}

    /// Parsed only once a solution needs it.
    private static final class Source {
        static final Map<String, SortedMap<String, String>> FILES_BY_PACKAGE = read();

        private static Map<String, SortedMap<String, String>> read() {
            String text = Jars.resource("gods.txt");
            List<MatchResult> heads = FILE.matcher(text).results().toList();
            var packages = new TreeMap<String, SortedMap<String, String>>();
            for (int i = 0; i < heads.size(); i++) {
                MatchResult head = heads.get(i);
                int end = i + 1 < heads.size() ? heads.get(i + 1).start() : text.length();
                packages.computeIfAbsent(head.group(1), _ -> new TreeMap<>())
                        .put(head.group(2), text.substring(head.end(), end));
            }
            packages.forEach((path, files) ->
                    files.put("onsite.go", "package %s\nconst %s = 0\n".formatted(GoImportFixer.name(path), MEMBER)));
            return packages;
        }
    }

    static boolean has(String path) {
        return path.startsWith(ROOT) && Source.FILES_BY_PACKAGE.containsKey(path);
    }

    /// A package's source files, by name.
    static SortedMap<String, String> files(String path) {
        return Source.FILES_BY_PACKAGE.getOrDefault(path, new TreeMap<>());
    }

    /// The packages that these sources import, directly or not, each after those that it imports.
    /// Leaves out what the release can't compile.
    static List<String> neededBy(Map<String, String> sources, GoRelease release) {
        var ordered = new ArrayList<String>();
        addImports(sources, ordered);
        if (release.minor() < GENERIC_MINOR_MIN) {
            ordered.removeIf(path -> path.startsWith(ROOT + "v2/"));
        }
        return ordered;
    }

    private static void addImports(Map<String, String> sources, List<String> ordered) {
        for (String source : sources.values()) {
            for (MatchResult found : IMPORTED.matcher(source).results().toList()) {
                String path = found.group(1);
                if (has(path) && !ordered.contains(path)) {
                    addImports(files(path), ordered);
                    ordered.add(path);
                }
            }
        }
    }

    /// The package that code means by a name that it doesn't import. Type arguments, or a
    /// comparator with typed parameters, mean version 2.
    ///
    /// @param bare the code without comments and literals
    static Optional<String> pathOf(String name, String bare) {
        String call = "\\b" + name + "\\.";
        String typed = "NewWith\\(\\s*+(?:cmp\\.|func\\s*+\\((?![^)]*\\b(?:any|interface)\\b))";
        if (!Pattern.compile(call + "(?:New|\\w*Comparator\\b|Sort\\()")
                .matcher(bare)
                .find()) {
            return Optional.empty();
        }
        boolean isGeneric = Pattern.compile(call + "(?:\\w++\\[|" + typed + ")")
                .matcher(bare)
                .find();
        return Source.FILES_BY_PACKAGE.keySet().stream()
                .filter(path -> path.startsWith(ROOT + "v2/") == isGeneric)
                .filter(path -> GoImportFixer.name(path).equals(name))
                .findFirst();
    }
}
