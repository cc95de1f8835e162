package onsite.app.platform.practice;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.Recommendation;
import onsite.exercise.ExerciseId;

/// A user's ranked recommendations. Every page takes the first one that suits it, so they all agree. The methods return
/// empty when nothing is left.
///
/// @param listed fixed dates and today's list
/// @param urgent how many of those come before anything else: fixed dates and homework
/// @param sequels finds the step that continues what they just did, such as the next one of a learning path
/// @param more everything else, lazily: that can be thousands of steps, and most pages never need them
/// @param moreCards the part of `more` that's about cards, which needs no plan
public record RankedRecommendations(
        List<Recommendation> listed,
        int urgent,
        Function<ExerciseId, Optional<Recommendation>> sequels,
        Supplier<List<Recommendation>> more,
        Supplier<List<Recommendation>> moreCards) {
    /// The time budgets that users can choose from.
    public static final List<Integer> MINUTES = List.of(10, 25, 45, 60);

    public RankedRecommendations {
        listed = List.copyOf(listed);
    }

    public Optional<Recommendation> now() {
        return first(_ -> true);
    }

    /// Whether today's list or homework still asks for this exercise.
    public boolean lists(ExerciseId exercise) {
        return listed.stream().anyMatch(step -> step.is(exercise));
    }

    /// Like [#now], but never the exercise that was just done. Unless something is urgent, a learning path goes
    /// on, and a hands-on exercise leads to another of its type, from today's list if that has one.
    public Optional<Recommendation> after(ExerciseId done) {
        Predicate<Recommendation> isAnother = step -> !step.is(ExerciseStage.whole(done));
        if (listed.stream().limit(urgent).anyMatch(isAnother)) {
            return first(isAnother);
        }
        if (!ExerciseRegistry.isHandsOn(done) || Lesson.isLesson(done)) {
            return sequels.apply(done).or(() -> first(isAnother));
        }
        return first(isAnother.and(
                        step -> step.exercise().filter(id -> id.is(done.kind())).isPresent()))
                .or(() -> first(isAnother));
    }

    /// [#now] if it fits in the time. Otherwise another step from today's list, or one that uses most of the time.
    public Optional<Recommendation> within(int minutes) {
        Predicate<Recommendation> fits = step -> step.minutes() <= minutes;
        return now().filter(fits)
                .or(() -> first(fits.and(step -> step.listed() || 2 * step.minutes() > minutes)))
                .or(() -> first(fits));
    }

    /// The first step whose exercise is of one of these types.
    public Optional<Recommendation> among(Collection<String> kinds) {
        Predicate<Recommendation> suits =
                step -> step.exercise().filter(id -> kinds.contains(id.kind())).isPresent();
        return first(suits, kinds.stream().allMatch(ExerciseId.CARD::equals) ? moreCards : more);
    }

    public Optional<Recommendation> first(Predicate<Recommendation> suits) {
        return first(suits, more);
    }

    private Optional<Recommendation> first(Predicate<Recommendation> suits, Supplier<List<Recommendation>> rest) {
        return listed.stream()
                .filter(suits)
                .findFirst()
                .or(() -> rest.get().stream().filter(suits).findFirst());
    }
}
