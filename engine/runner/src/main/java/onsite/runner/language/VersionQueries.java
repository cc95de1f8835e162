package onsite.runner.language;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import onsite.exercise.text.HumanFormat;
import onsite.runner.sandbox.ExecutableFinder;

/// Asks compilers and interpreters to describe themselves, and remembers those that can't. Otherwise, a broken one
/// would
/// look like a missing one. Thread-safe.
public final class VersionQueries {
    private static final Pattern ERROR_LINE = Pattern.compile("(?i)error\\b.*: ");
    private static final int CAUSE_CHARACTERS_MAX = 300;

    private final Map<Path, String> failures = new ConcurrentHashMap<>();

    /// @param command runs the program, outside the sandbox
    /// @return its output; empty if it fails
    public Optional<String> ask(Path program, List<String> command) {
        return ExecutableFinder.outputOf(command, output -> {
            // A version manager has shims for versions that aren't active.
            if (!program.resolveSibling("").endsWith("shims")) {
                failures.put(program, cause(output));
            }
        });
    }

    private static String cause(String output) {
        String line =
                output.lines().filter(ERROR_LINE.asPredicate()).findFirst().orElse(output);
        return HumanFormat.truncate(line.strip().replaceAll("\\s+", " "), CAUSE_CHARACTERS_MAX);
    }

    /// A sentence for each program that failed.
    public List<String> failures() {
        return failures.entrySet().stream()
                .map(failure -> failure.getKey() + " doesn't work: "
                        + failure.getValue().replaceFirst("\\.?$", "."))
                .sorted()
                .toList();
    }
}
