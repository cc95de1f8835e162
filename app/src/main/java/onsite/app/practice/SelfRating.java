package onsite.app.practice;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.store.Done;
import onsite.app.store.DoneLog;
import onsite.app.store.OwnExercise;
import onsite.app.text.Intervals;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.coach.memory.Memory;
import onsite.coach.memory.Rating;
import onsite.coach.memory.StudyDay;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;

/// Self-rating for exercises without a judge: the candidate reports how it went and how long it took, and it's
/// scheduled like a card.
public final class SelfRating {
    private static final Duration JUST_NOW = Duration.ofMinutes(10);

    private final PracticeHistory history;
    private final DoneLog log;
    private final Clock clock;

    public SelfRating(PracticeHistory history, DoneLog log, Clock clock) {
        this.history = history;
        this.log = log;
        this.clock = clock;
    }

    /// For the templates `practice/done` and `practice/rate`.
    ///
    /// @param next supplies the recommendation after an exercise
    public RateView view(Exercise exercise, Function<ExerciseId, Optional<NextStep>> next) {
        Instant now = clock.instant();
        Optional<Known> known = history.now().of(exercise.id());
        Optional<Memory> before = known.map(Known::memory);
        Optional<Known> justDone = known.filter(done -> done.at().plus(JUST_NOW).isAfter(now));
        return new RateView(
                Exercises.address(exercise.id()),
                exercise.minutes(),
                times(exercise),
                known.map(done -> state(done, now, history.zone()) + ".").orElse(""),
                log.lastRated(exercise.id()).isPresent(),
                justDone.isPresent(),
                justDone.flatMap(_ -> next.apply(exercise.id())),
                RateView.Grade.all(history.scheduler().withoutSteps(), before, now, Optional.empty()));
    }

    /// Such as `Done 2 times, due in 8 days`.
    public static String state(Known known, Instant now, ZoneId zone) {
        Instant due = known.dueAt(zone);
        Duration left = known.memory().interval().toDays() == 0
                ? Duration.between(now, due)
                : Duration.ofDays(ChronoUnit.DAYS.between(StudyDay.of(now, zone), StudyDay.of(due, zone)));
        return "Done "
                + (known.times() == 1 ? "once" : known.times() + " times")
                + (left.isPositive() ? ", due in " + Intervals.words(left) : ", due now");
    }

    /// Handles the self-rating form.
    public void done(Context context, Exercise exercise) {
        Rating rating = Forms.rating(context);
        int minutes = Forms.whole(context, "minutes");
        if (minutes < 1 || minutes > OwnExercise.MINUTES_MAX) {
            throw new Refusal(422, "Too long", "An exercise takes 1 to " + OwnExercise.MINUTES_MAX + " minutes.");
        }
        if (times(exercise) == Forms.whole(context, "times")) { // sent twice counts once
            log.add(Done.rated(exercise.id(), rating, Duration.ofMinutes(minutes), clock.instant()));
        }
        context.redirect(Exercises.address(exercise.id()), HttpStatus.SEE_OTHER);
    }

    private int times(Exercise exercise) {
        return history.now().of(exercise.id()).map(Known::times).orElse(0);
    }

    /// Undoes the latest rating.
    public void undo(Context context, Exercise exercise) {
        log.lastRated(exercise.id(), clock.instant()).ifPresent(last -> log.takeBack(last, clock.instant()));
        context.redirect(Exercises.address(exercise.id()), HttpStatus.SEE_OTHER);
    }
}
