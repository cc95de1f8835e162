package onsite.exercise;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A coding problem, judged by running a submission on tests.
///
/// @param aliases other names and words by which people look for it
/// @param similarTo known tasks that it only resembles, such as `LeetCode 28`
/// @param followUpTo the easier or better known problem after which it's offered
/// @param statement Markdown, with its examples in place
/// @param directory of its package
/// @param version changes whenever a file changes that a verdict depends on
public record Problem(
        Slug slug,
        String name,
        List<String> aliases,
        List<String> similarTo,
        Optional<Slug> followUpTo,
        Difficulty difficulty,
        Category category,
        List<String> topics,
        Signature signature,
        Checker checker,
        Limits limits,
        Complexity complexity,
        String statement,
        List<Example> examples,
        Interview interview,
        String editorial,
        Path directory,
        String version) {

    public Problem {
        aliases = List.copyOf(aliases);
        similarTo = List.copyOf(similarTo);
        topics = List.copyOf(topics);
        examples = List.copyOf(examples);
    }

    public ExerciseId id() {
        return ExerciseId.problem(slug);
    }
}
