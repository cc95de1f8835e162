package onsite.judge;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import onsite.exercise.Problem;
import onsite.runner.node.TypeEraser;

/// Reads the solutions that an editorial lists.
public final class EditorialCode {
    private static final String JAVASCRIPT = ".js";

    private static final Pattern APPROACH = Pattern.compile("approaches/\\w+\\.\\w+");

    private EditorialCode() {}

    /// The files of the approaches on the way to the best one, each starting with `approaches/`.
    public static List<String> approaches(Problem problem) {
        return problem.editorial()
                .lines()
                .filter(APPROACH.asMatchPredicate())
                .distinct()
                .toList();
    }

    /// A file of `submissions/accepted`, or one of the [#approaches]. JavaScript without a file is derived from the
    /// TypeScript of the same name.
    public static String read(Problem problem, String file) throws IOException {
        if (!isDerived(problem, file)) {
            return Files.readString(path(problem, file));
        }
        String typeScript = file.substring(0, file.length() - JAVASCRIPT.length()) + ".ts";
        return TypeEraser.erase(Files.readString(path(problem, typeScript)));
    }

    /// The names of the editorial's accepted solutions that are derived.
    public static List<String> derived(Problem problem) {
        return problem.editorial()
                .lines()
                .filter(line -> line.matches("\\w+\\.js") && isDerived(problem, line))
                .toList();
    }

    private static boolean isDerived(Problem problem, String file) {
        return file.endsWith(JAVASCRIPT) && !Files.exists(path(problem, file));
    }

    private static Path path(Problem problem, String file) {
        return APPROACH.matcher(file).matches()
                ? problem.directory().resolve(file)
                : problem.directory().resolve("submissions/accepted").resolve(file);
    }
}
