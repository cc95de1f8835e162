package onsite.app.interview.mock;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.catalog.ExampleSubmission;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.judge.ReferenceSolutionRunner;

/// Picks the code that a debugging round starts with.
final class BuggyStarter {
    private BuggyStarter() {}

    /// The wrong answer that's closest to the reference, so that it needs a fix and not a rewrite. It has no comment
    /// lines, because they describe the bug.
    static Optional<String> of(Problem problem, Language language) {
        List<ExampleSubmission> all = ExampleSubmission.list(problem.directory()).stream()
                .filter(each -> each.language() == language)
                .toList();
        List<String> reference = all.stream()
                .filter(ReferenceSolutionRunner::isReference)
                .findFirst()
                .map(BuggyStarter::code)
                .orElse(List.of());
        return all.stream()
                .filter(each -> each.expected() == Verdict.WRONG_ANSWER)
                .map(BuggyStarter::code)
                .min(Comparator.comparingLong((List<String> lines) -> missing(reference, lines))
                        .thenComparingLong(lines -> missing(lines, reference)))
                .map(lines -> String.join("\n", lines) + "\n");
    }

    private static long missing(List<String> lines, List<String> other) {
        return lines.stream().filter(line -> !other.contains(line)).count();
    }

    private static List<String> code(ExampleSubmission submission) {
        String comment = submission.language() == Language.PYTHON ? "#" : "//";
        try {
            return Files.readAllLines(submission.file()).stream()
                    .filter(line -> !line.stripLeading().startsWith(comment))
                    .dropWhile(String::isBlank)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
