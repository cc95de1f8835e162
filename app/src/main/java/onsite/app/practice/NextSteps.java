package onsite.app.practice;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import onsite.exercise.ExerciseId;

/// The one recommendation: everything that a person could do now, the best first. Every page takes
/// the first step that suits it, so they all agree. Answers are empty when nothing is left.
///
/// @param listed what's fixed or on today's list
/// @param more everything else. That can be thousands of steps, and most pages never ask for them
public record NextSteps(List<NextStep> listed, Supplier<List<NextStep>> more) {
    /// What people can say they have.
    public static final List<Integer> MINUTES = List.of(10, 25, 45, 60);

    public NextSteps {
        listed = List.copyOf(listed);
    }

    public Optional<NextStep> now() {
        return first(_ -> true);
    }

    /// The same as [#now], but never the exercise that was just done.
    public Optional<NextStep> after(ExerciseId done) {
        return first(step -> !step.is(Stage.whole(done)));
    }

    /// The same as [#now] if that fits. Otherwise something else from today's list, or something
    /// that uses most of the time.
    public Optional<NextStep> within(int minutes) {
        Predicate<NextStep> fits = step -> step.minutes() <= minutes;
        return now().filter(fits)
                .or(() -> first(fits.and(step -> step.listed() || 2 * step.minutes() > minutes)))
                .or(() -> first(fits));
    }

    /// The fewest of [#MINUTES] that are enough for [#now], for people who haven't chosen yet.
    public int usualMinutes() {
        int needed = now().map(NextStep::minutes).orElse(0);
        return MINUTES.stream().filter(each -> each >= needed).findFirst().orElse(MINUTES.getLast());
    }

    /// For a list of exercises of these kinds.
    public Optional<NextStep> among(Collection<String> kinds) {
        return first(
                step -> step.exercise().filter(id -> kinds.contains(id.kind())).isPresent());
    }

    public Optional<NextStep> first(Predicate<NextStep> suits) {
        return listed.stream()
                .filter(suits)
                .findFirst()
                .or(() -> more.get().stream().filter(suits).findFirst());
    }
}
