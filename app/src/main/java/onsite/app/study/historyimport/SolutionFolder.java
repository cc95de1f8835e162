package onsite.app.study.historyimport;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The files of a folder, from the disk or from an upload.
///
/// @param texts by path, with `/` between folders; empty for a file that isn't one of [#FILES]
/// @param tooLarge the paths of the files that weren't read
/// @param commits the date of each file's latest commit, where it's known
public record SolutionFolder(Map<String, String> texts, Set<String> tooLarge, Map<String, String> commits) {
    /// Solutions in any of LeetCode's languages, and statements.
    public static final String FILES =
            ".+\\.(java|py|py3|go|cpp|js|ts|c|cc|cs|rs|kt|rb|swift|scala|php|dart|ex|sql|sh|md)";

    public static final String IGNORED = "\\..*|node_modules|venv|__pycache__|target|build|vendor";

    /// The size above which a solution isn't judged.
    public static final int FILE_BYTES_MAX = 100_000;

    public static final SolutionFolder EMPTY = new SolutionFolder(Map.of(), Set.of(), Map.of());

    private static final Pattern FAILED =
            Pattern.compile("Wrong Answer|Limit Exceeded|(Runtime|Compile|Internal) Error");

    /// Nobody expects these to be imported.
    private static final Pattern NO_CODE = Pattern.compile("(?i)(.*/)?(\\.[^/]*|LICENSE|README|Makefile)"
            + "|.*\\.(md|png|jpe?g|gif|svg|json|xml|ya?ml|toml|lock|iml|class|jar|pyc|exe|o)");

    void read(Findings findings) {
        var paths = new TreeSet<>(texts.keySet());
        paths.addAll(tooLarge);
        paths.removeIf(NO_CODE.asMatchPredicate());
        for (String path : paths) {
            SolutionFile file = file(path);
            if (!path.matches(FILES)) {
                findings.skip(path, "its name doesn't end in an extension that Onsite reads, such as .py or .sql");
            } else if (FAILED.matcher(path).find()) {
                findings.skip(path, "LeetCode didn't accept it");
            } else if (file.text().chars().anyMatch(character -> character < '\b')) {
                findings.skip(path, "it isn't text");
            } else if (file.otherJudge().isPresent()) {
                findings.skip(
                        path,
                        "its path names another judge, " + file.otherJudge().get());
            } else if (file.isTest()) {
                findings.skip(path, "its name says that it's a test");
            } else if (file.isUnsolved()) {
                findings.skip(path, "it has only comments or starter code");
            } else {
                findings.add(FolderLayout.mentionOf(file));
            }
        }
    }

    private SolutionFile file(String path) {
        String text = texts.getOrDefault(path, "").replace("\uFEFF", "");
        boolean isTooLarge = tooLarge.contains(path) || text.getBytes(StandardCharsets.UTF_8).length > FILE_BYTES_MAX;
        String parent = path.substring(0, path.lastIndexOf('/') + 1);
        String folder = parent.replaceAll("^.*/(?=.)|/", "");
        String statement = texts.getOrDefault(parent + "README.md", texts.getOrDefault(parent + folder + ".md", ""));
        return new SolutionFile(path, isTooLarge ? "" : text, isTooLarge, statement, commits.getOrDefault(path, ""));
    }
}
