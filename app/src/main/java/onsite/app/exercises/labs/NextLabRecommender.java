package onsite.app.exercises.labs;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.ExerciseThumbnail;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Recommendation;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Recommends the next exercise after a lab.
final class NextLabRecommender {
    private NextLabRecommender() {}

    /// The next unfinished lab. Once all are done, falls back to the general recommendation.
    static Optional<Recommendation> after(ExerciseId done, UserContext user) {
        List<ExerciseId> all =
                user.exercises().all(ExerciseRegistry.LAB).map(ExerciseInfo::id).toList();
        PracticeSnapshot remembered = user.practice().now();
        return following(done, all)
                .filter(id -> !remembered.isDone(id))
                .findFirst()
                .flatMap(user.exercises()::find)
                .map(next -> new Recommendation(
                        Optional.of(next.id()),
                        next.name(),
                        next.question(),
                        ExerciseThumbnail.of(next),
                        next.minutes(),
                        next.group(),
                        remembered.unsolved().containsKey(next.id()) ? "Continue" : "Start",
                        ExerciseRegistry.address(next.id()),
                        Optional.empty(),
                        false))
                .or(() -> user.next(done));
    }

    /// The labs that follow this one, and then those before it.
    ///
    /// @param all in order
    static <T> Stream<T> following(T lab, List<T> all) {
        int place = all.indexOf(lab);
        return Stream.concat(all.stream().skip(place + 1L), all.stream().limit(Math.max(0, place)));
    }
}
