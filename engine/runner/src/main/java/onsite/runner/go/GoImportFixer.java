package onsite.runner.go;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.harness.SourceBlanker;

/// Completes the header of a Go file: adds a missing package clause and missing imports from the standard library and
/// [GoGodsCollections], and marks unused imports as used. Preserves line numbers.
final class GoImportFixer {
    private static final Pattern PACKAGE = Pattern.compile("\\s*+package\\s++\\w+");
    private static final Pattern IMPORT =
            Pattern.compile("[\\s;]*+import\\b(?:\\s*+\\([^)]{0,4000}+\\)|[^\\n;]{0,1000}+)");
    private static final Pattern PATH = Pattern.compile(
            "//[^\\n]*+|/\\*.*?\\*/|(?:(?<![\\w.])([\\w.]++)[ \\t]*+)?[\"`]([^\"`\\n]++)[\"`]", Pattern.DOTALL);
    private static final Pattern USE = Pattern.compile("(?<![\\w.)\\]])([a-z][a-z0-9]*+)\\.[A-Z]");
    private static final String OUR_PACKAGE = "package solution";

    /// For each package path, a member whose mention makes the import count as used.
    private static final Map<String, String> MEMBERS = new HashMap<>();

    private static final Map<String, String> PATHS = new HashMap<>();

    static {
        String members = """
                bufio NewReader, bytes Equal, container/heap Init, container/list New, container/ring New,
                errors New, fmt Sprint, io EOF, log Println, math Abs, math/big NewInt, math/bits Len,
                math/rand Intn, os Exit, reflect DeepEqual, regexp MustCompile, runtime GC, sort Ints,
                strconv Itoa, strings Join, sync NewCond, sync/atomic AddInt64, time Now,
                unicode IsLetter, unicode/utf8 RuneLen, slices Sort[[]int], cmp Compare[int]\
                """;
        for (String member : members.split(",\\s+")) {
            int space = member.indexOf(' ');
            String path = member.substring(0, space);
            MEMBERS.put(path, member.substring(space + 1));
            PATHS.put(name(path), path);
        }
    }

    private GoImportFixer() {}

    static List<String> standardPackages() {
        return PATHS.keySet().stream().sorted().toList();
    }

    /// @param declared by the whole submission; names that it declares itself are not imported
    static String completed(String source, GoDeclarationParser declared) {
        String bare = SourceBlanker.go(source);
        Matcher clause = PACKAGE.matcher(bare);
        boolean hasPackage = clause.lookingAt();
        int end = hasPackage ? clause.end() : 0;
        Map<String, String> imported = new TreeMap<>();
        Matcher statement = IMPORT.matcher(bare);
        for (int at = end; statement.region(at, bare.length()).lookingAt(); at = statement.end()) {
            Matcher path = PATH.matcher(source).region(statement.start(), statement.end());
            while (path.find()) {
                if (path.group(2) != null) {
                    boolean named = path.group(1) != null && !path.group(1).equals("import");
                    imported.put(named ? path.group(1) : name(path.group(2)), path.group(2));
                    end = path.end();
                }
            }
            end = bare.startsWith(")", statement.end() - 1) ? statement.end() : end;
        }
        var added = new StringBuilder();
        for (String path : missing(bare, end, imported, declared)) {
            added.append(";import \"").append(path).append('"');
            imported.put(name(path), path);
        }
        imported.forEach((name, path) -> {
            String member = GoGodsCollections.has(path) ? GoGodsCollections.MEMBER : MEMBERS.get(path);
            if (member != null && Character.isLetter(name.charAt(0))) {
                added.append(";var _=").append(name).append('.').append(member);
            }
        });
        if (hasPackage) {
            return source.substring(0, end) + added + source.substring(end);
        }
        // the compiler restarts its line and column numbers after such a comment
        return end == 0
                ? OUR_PACKAGE + added + ";/*line :1:1*/" + source
                : OUR_PACKAGE + ";/*line :1:1*/" + source.substring(0, end) + added + source.substring(end);
    }

    private static List<String> missing(
            String bare, int from, Map<String, String> imported, GoDeclarationParser declared) {
        Set<String> used = new TreeSet<>();
        Matcher use = USE.matcher(bare).region(from, bare.length());
        while (use.find()) {
            if (PATHS.containsKey(use.group(1)) || GoGodsCollections.NAMES.contains(use.group(1))) {
                used.add(use.group(1));
            }
        }
        used.removeIf(name -> imported.containsKey(name) || declared.names(name));
        return used.stream()
                .map(name -> Optional.ofNullable(PATHS.get(name)).or(() -> GoGodsCollections.pathOf(name, bare)))
                .flatMap(Optional::stream)
                .toList();
    }

    /// The last part of a path that isn't a version, as in `math/rand/v2`.
    static String name(String path) {
        String unversioned = path.replaceFirst("/v\\d+$", "");
        return unversioned.substring(unversioned.lastIndexOf('/') + 1);
    }
}
