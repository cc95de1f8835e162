package onsite.app.platform.practice;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewState;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Self-rating for exercises without a judge: the candidate reports how it went and how long it took, and it's
/// scheduled like a card.
public record SelfRatingService(PracticeHistory history, PracticeEntryLog log, Clock clock) {
    private static final Duration JUST_NOW = Duration.ofMinutes(10);

    /// For the templates `practice/done` and `practice/rate`.
    ///
    /// @param next supplies the recommendation after an exercise
    public SelfRatingView view(ExerciseInfo exercise, Function<ExerciseId, Optional<Recommendation>> next) {
        Instant now = clock.instant();
        Optional<ExerciseReviewState> known = history.now().of(exercise.id());
        Optional<ReviewState> before = known.map(ExerciseReviewState::memory);
        Optional<ExerciseReviewState> justDone =
                known.filter(done -> done.at().plus(JUST_NOW).isAfter(now));
        return new SelfRatingView(
                ExerciseRegistry.address(exercise.id()),
                times(exercise),
                known.map(done -> history.reviewDates().standing(done) + ".").orElse(""),
                log.lastRated(exercise.id()).isPresent(),
                justDone.isPresent(),
                justDone.flatMap(_ -> next.apply(exercise.id())),
                SelfRatingView.Grade.all(history.scheduler().withoutSteps(), before, now, Optional.empty()));
    }

    /// Handles the self-rating form.
    public void done(Context context, ExerciseInfo exercise) {
        Rating rating = FormParams.rating(context);
        int minutes = FormParams.integer(context, "minutes");
        if (minutes < 1 || minutes > CustomExercise.MINUTES_MAX) {
            throw Refusals.invalid("Too long", "An exercise takes 1 to " + CustomExercise.MINUTES_MAX + " minutes.");
        }
        if (times(exercise) == FormParams.integer(context, "times")) { // sent twice counts once
            log.add(PracticeEntry.rated(exercise.id(), rating, Duration.ofMinutes(minutes), clock.instant()));
        }
        context.redirect(ExerciseRegistry.address(exercise.id()), HttpStatus.SEE_OTHER);
    }

    private int times(ExerciseInfo exercise) {
        return history.now().of(exercise.id()).map(ExerciseReviewState::times).orElse(0);
    }

    /// Undoes the latest rating.
    public void undo(Context context, ExerciseInfo exercise) {
        log.lastRated(exercise.id(), clock.instant()).ifPresent(last -> log.takeBack(last, clock.instant()));
        context.redirect(ExerciseRegistry.address(exercise.id()), HttpStatus.SEE_OTHER);
    }
}
