package onsite.labs.world;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A rule violation found in a run. A check reports one as `RuleViolation.in(read).because("…")`.
///
/// @param sentence the headline of the failure
/// @param answers the requests that show it, the offending one last; none if no client noticed
/// @param at when it became clear; replays end there
/// @param line in the candidate's code, or 0
public record RuleViolation(String sentence, List<CompletedRequest> answers, int at, int line) {
    public RuleViolation {
        answers = List.copyOf(answers);
    }

    /// The evidence for a violation, which still needs its sentence.
    public record Evidence(List<CompletedRequest> answers, int at) {
        public Evidence noticedAt(int time) {
            return new Evidence(answers, time);
        }

        /// Returns the violation as a check's result, with the sentence [formatted][RuleViolation#format].
        public Optional<RuleViolation> because(String sentence, @Nullable Object... values) {
            return Optional.of(new RuleViolation(format(sentence, values), answers, at, 0));
        }
    }

    public static Evidence at(int time) {
        return new Evidence(List.of(), time);
    }

    /// @param answers at least one
    public static Evidence in(List<CompletedRequest> answers) {
        return new Evidence(
                answers, answers.stream().mapToInt(CompletedRequest::end).max().orElseThrow());
    }

    public static Evidence in(CompletedRequest... answers) {
        return in(List.of(answers));
    }

    /// Checks the items in order, and returns the first finding.
    public static <T, R> Optional<R> first(Collection<T> items, Function<T, Optional<R>> check) {
        return items.stream().flatMap(it -> check.apply(it).stream()).findFirst();
    }

    /// Returns the violation that became clear first, which is closest to its cause.
    public static Optional<RuleViolation> earliest(Stream<Optional<RuleViolation>> found) {
        return found.flatMap(Optional::stream).min(Comparator.comparingInt(RuleViolation::at));
    }

    /// Fills a format string, the same way in every locale. Without values, the sentence is taken literally, so it may
    /// quote a program's output.
    @SuppressWarnings("AnnotateFormatMethod") // the annotation isn't among our libraries
    public static String format(String sentence, @Nullable Object... values) {
        return values.length == 0 ? sentence : String.format(Locale.ROOT, sentence, values);
    }
}
