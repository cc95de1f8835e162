package onsite.app.study.historyimport;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import onsite.app.platform.command.InputFile;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.TextFileDecoder;

/// Reads a folder's solutions and their commit dates. Follows no links inside it.
public final class SolutionFolderReader {
    private static final int FILES_MAX = 50_000;
    private static final int BYTES_MAX = 100_000_000;

    /// A larger commit copied or moved files, so its date says nothing about when they were solved.
    private static final int COMMIT_FILES_MAX = 20;

    /// A repository's config can name programs, which these options keep git from running.
    private static final String LOG = "git --no-pager -c core.fsmonitor=false log --no-show-signature --no-ext-diff"
            + " --no-textconv --no-renames --no-follow --no-color --relative --name-only -z --format=%x01%as -- .";

    private final Map<String, String> files = new HashMap<>();
    private final Set<String> tooLarge = new HashSet<>();
    private int seen;
    private long bytes;

    public static SolutionFolder read(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw new BadInputException("There is no folder " + folder + ".");
        }
        try {
            Path root = folder.toRealPath();
            var reader = new SolutionFolderReader();
            reader.walk(root, root.getFileName() + "/"); // the folder's own name may be a problem's
            return new SolutionFolder(reader.files, reader.tooLarge, commits(root));
        } catch (IOException e) {
            throw InputFile.unreadable(folder, e);
        }
    }

    private void walk(Path folder, String prefix) throws IOException {
        try (var children = Files.newDirectoryStream(folder, it -> Files.isReadable(it) && !Files.isSymbolicLink(it))) {
            for (Path path : children) {
                String name = String.valueOf(path.getFileName());
                boolean isWanted = name.matches(SolutionFolder.FILES) && Files.isRegularFile(path);
                if (++seen > FILES_MAX || bytes > BYTES_MAX) {
                    throw new BadInputException(
                            "That folder has more than 50,000 files or 100 MB of code, the limit for one import."
                                    + " Choose the one that has your solutions.");
                } else if (Files.isDirectory(path) && !name.matches(SolutionFolder.IGNORED)) {
                    walk(path, prefix + name + "/");
                } else if (isWanted && Files.size(path) > SolutionFolder.FILE_BYTES_MAX) {
                    tooLarge.add(prefix + name);
                } else if (isWanted) {
                    bytes += Files.size(path);
                    files.put(prefix + name, TextFileDecoder.decode(Files.readAllBytes(path)));
                } else if (Files.isRegularFile(path)) {
                    files.put(prefix + name, "");
                }
            }
        }
    }

    /// The author date of each file's latest commit; none without git or a repository.
    private static Map<String, String> commits(Path root) {
        var git = new ProcessBuilder(LOG.split(" ")).directory(root.toFile());
        // A partial clone would fetch what it lacks, with a command from its config.
        git.environment().putAll(Map.of("GIT_ALLOW_PROTOCOL", "", "GIT_NO_LAZY_FETCH", "1"));
        Map<String, String> dates = new HashMap<>();
        try {
            Process process = git.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            CompletableFuture.delayedExecutor(30, TimeUnit.SECONDS).execute(process::destroyForcibly);
            String log = new String(process.getInputStream().readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
            for (String commit : log.split("\1", -1)) {
                String[] parts = commit.split("\0\n?", -1);
                for (int i = 1; i < parts.length && parts.length <= COMMIT_FILES_MAX + 2; i++) {
                    dates.putIfAbsent(root.getFileName() + "/" + parts[i], parts[0]);
                }
            }
            return Collections.unmodifiableMap(dates);
        } catch (IOException _) {
            return Map.of();
        }
    }
}
