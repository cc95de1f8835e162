package onsite.app.exercises.incident;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.catalog.text.ErrorText;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.incident.drill.Drill;
import onsite.incident.drill.RootCause;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.GradedDiagnosis;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvaluation;
import onsite.incident.shift.ShiftEvent;

/// Starts, finds and concludes one user's drills.
record DrillService(AppContext app, UserContext user, RunningShopRegistry shops, SortedMap<Slug, Drill> bySlug) {
    static final int SEED_MAX = 999_999;

    IncidentAttemptLog attempts() {
        return new IncidentAttemptLog(user.journal(), app.clock());
    }

    /// @throws RefusalException if there's no such drill
    Drill drill(String slug) {
        return Objects.requireNonNull(bySlug.get(
                user.exercises().named(ExerciseRegistry.DRILL, slug).id().slug()));
    }

    Optional<Drill> drill(Attempt attempt) {
        return bySlug.values().stream()
                .filter(drill -> DrillType.id(drill).text().equals(attempt.exercise()))
                .findFirst();
    }

    Attempt attempt(Drill drill, String id) {
        return shops.settled(user.person(), attempts(), () -> attempts().find(DrillType.id(drill), id));
    }

    /// Empty unless the user has a mock round with this id.
    Optional<DrillRound> round(String id) {
        return DrillRound.find(app.rooms().apply(user.person()), user.journal(), id);
    }

    /// The shift that's running.
    Optional<OnCallActions> onCall() {
        return shops.of(user.person())
                .flatMap(running -> drill(running.attempt()).map(drill -> new OnCallActions(drill, running)));
    }

    /// @param chosen a seed that repeats a shift; empty for a new one
    OnCallActions start(Drill drill, OptionalInt chosen, Optional<DrillRound> round) {
        SubmissionId id = app.newId();
        int seed = chosen.orElse(1 + Math.floorMod(id.text().hashCode(), SEED_MAX));
        return new OnCallActions(
                drill,
                shops.start(
                        user.person(),
                        DrillType.id(drill),
                        attempts(),
                        () -> attempts()
                                .begin(
                                        id,
                                        DrillType.id(drill),
                                        round.map(it -> it.id().text()),
                                        Optional.of(seed)),
                        (all, folder) -> all.start(drill.drawn(seed), folder),
                        running -> {
                            round.ifPresent(it -> it.follow(running));
                            new OnCallActions(drill, running).tick();
                        }));
    }

    /// Validates the candidate's diagnosis.
    ///
    /// @param chosen maps each field name to a choice id, or `unknown`
    private static ShiftEvent.Cause cause(Drill drill, int second, Function<String, String> chosen) {
        for (GradedDiagnosis.Question question : GradedDiagnosis.questions(drill)) {
            List<String> ids = Stream.concat(
                            question.choices().stream().map(RootCause.Choice::id), Stream.of("unknown"))
                    .toList();
            if (!ids.contains(chosen.apply(question.field()))) {
                throw OnCallActions.refusal("For “" + question.field() + "”, choose " + ErrorText.either(ids) + ".");
            }
        }
        return new ShiftEvent.Cause(second, chosen.apply("where"), chosen.apply("what"), chosen.apply("since"));
    }

    /// Stores the candidate's diagnosis for a finished shift, its rating, and its mock round's result.
    /// Only the first answer counts.
    Attempt conclude(Drill drill, Attempt attempt, Function<String, String> chosen) {
        if (!attempt.has(ShiftEvent.End.class)) {
            throw Refusals.conflict("Not yet", "End the drill first.");
        }
        if (!attempt.has(ShiftEvent.Cause.class)) {
            ShiftEvent.Cause event =
                    cause(new OnCallShift(drill, attempt.events()).drill(), attempt.lastSecond(), chosen);
            ExerciseId exercise = DrillType.id(drill);
            IncidentAttemptLog attempts = attempts();
            user.journal().inTransaction(() -> {
                attempts.add(attempt, event);
                var shift = new OnCallShift(
                        drill, attempts.find(exercise, attempt.id().text()).events());
                var evaluation = new ShiftEvaluation(shift);
                if (evaluation.counts()) {
                    DrillRating rating = evaluation.rating();
                    attempts.rate(attempt, exercise, rating.level(), rating.reason(), shift.now());
                }
                round(attempt.round()).ifPresent(round -> round.finish(attempt, evaluation));
            });
        }
        return attempt(drill, attempt.id().text());
    }
}
