package onsite.runner.go;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.harness.SourceBlanker;

/// A Go project declares `ListNode` and `TreeNode` once, in a package of its own, which a pasted solution still
/// imports.
final class GoNodeImports {
    private static final Pattern IMPORT_LINE =
            Pattern.compile("(?m)^[ \\t]*+(?:import[ \\t]++)?+(?:(\\w++)[ \\t]++)?\"([^\"\\n]++)\"[ \\t]*+$");
    private static final Pattern DECLARATION = Pattern.compile("\\b(?:func|type|var|const)\\b");
    private static final Pattern NODE = Pattern.compile("(?:List|Tree)Node");
    private static final int IMPORTS_MAX = 50;

    private GoNodeImports() {}

    /// Blanks each import of an unknown package that only supplies nodes, so that the judge's own take their place.
    /// Lines and columns don't change.
    static String withoutOwnPackages(String source, GoPackageIndex standard) {
        String bare = SourceBlanker.go(source);
        int headerEnd = DECLARATION
                .matcher(bare)
                .results()
                .mapToInt(MatchResult::start)
                .findFirst()
                .orElse(0);
        List<MatchResult> imports = IMPORT_LINE
                .matcher(source)
                .region(0, headerEnd)
                .results()
                .limit(IMPORTS_MAX)
                .toList();
        var code = new StringBuilder(source);
        for (MatchResult line : imports) {
            String path = line.group(2);
            String name = Pattern.quote(line.group(1) == null ? GoImportFixer.name(path) : line.group(1));
            List<MatchResult> uses = matches("(?<![\\w.])" + name + "\\.(\\w++)", bare);
            boolean onlySuppliesNodes = !uses.isEmpty()
                    && uses.stream().allMatch(use -> NODE.matcher(use.group(1)).matches());
            if (onlySuppliesNodes && !standard.has(path)) {
                blank(code, line.start(), line.end());
                uses.forEach(use -> blank(code, use.start(), use.start(1)));
                // Without its package, `type ListNode = structures.ListNode` would refer to itself.
                matches("\\btype[ \\t]++(\\w++)[ \\t]*+=[ \\t]*+" + name + "\\.\\1\\b", bare)
                        .forEach(alias -> blank(code, alias.start(), alias.end()));
            }
        }
        return code.toString();
    }

    private static List<MatchResult> matches(String regex, String bare) {
        return Pattern.compile(regex).matcher(bare).results().toList();
    }

    private static void blank(StringBuilder code, int start, int end) {
        code.replace(start, end, " ".repeat(end - start));
    }
}
