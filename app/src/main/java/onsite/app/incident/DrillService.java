package onsite.app.incident;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.context.AppContext;
import onsite.app.context.UserContext;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.store.SubmissionId;
import onsite.app.web.HttpErrorException;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Slug;
import onsite.incident.drill.Drill;
import onsite.incident.drill.RootCause;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.GradedDiagnosis;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvaluation;
import onsite.incident.shift.ShiftEvent;

/// Starts, finds and concludes one user's drills.
record DrillService(AppContext app, UserContext user, RunningShopRegistry shops, SortedMap<Slug, Drill> drills) {

    IncidentAttemptLog logbook() {
        return new IncidentAttemptLog(user.journal(), app.clock());
    }

    /// @throws HttpErrorException if there's no such drill
    Drill drill(String slug) {
        return Objects.requireNonNull(drills.get(user.practice()
                .exercises()
                .named(ExerciseRegistry.DRILL, slug)
                .id()
                .slug()));
    }

    Optional<Drill> drill(IncidentAttemptLog.Attempt attempt) {
        return drills.values().stream()
                .filter(drill -> DrillType.id(drill).text().equals(attempt.exercise()))
                .findFirst();
    }

    IncidentAttemptLog.Attempt attempt(Drill drill, String id) {
        return shops.settled(user.person(), logbook(), () -> logbook().find(DrillType.id(drill), id));
    }

    /// The shift that's running.
    Optional<OnCallActions> onCall() {
        return shops.of(user.person())
                .flatMap(running -> drill(running.attempt()).map(drill -> new OnCallActions(drill, running)));
    }

    OnCallActions start(Drill drill) {
        SubmissionId id = SubmissionId.next(app.now(), app.random());
        return new OnCallActions(
                drill,
                shops.start(
                        user.person(),
                        logbook(),
                        () -> logbook().begin(id, DrillType.id(drill), Map.of()),
                        (all, folder) -> all.start(drill, folder),
                        running -> new OnCallActions(drill, running).tick()));
    }

    /// Validates the candidate's diagnosis, and returns the fields of a `CAUSE` entry.
    ///
    /// @param chosen maps each field name to a choice id, or `unknown`
    static Map<String, String> cause(Drill drill, Function<String, String> chosen) {
        Map<String, String> fields = new HashMap<>();
        for (GradedDiagnosis.Question question : GradedDiagnosis.questions(drill)) {
            List<String> ids = Stream.concat(
                            question.choices().stream().map(RootCause.Choice::id), Stream.of("unknown"))
                    .toList();
            String id = chosen.apply(question.field());
            if (!ids.contains(id)) {
                throw OnCallActions.refusal("For “" + question.field() + "”, choose " + ErrorText.either(ids) + ".");
            }
            fields.put(question.field(), id);
        }
        return fields;
    }

    /// Stores the candidate's diagnosis for a finished shift, and its rating. Only the first answer counts.
    IncidentAttemptLog.Attempt conclude(
            Drill drill, IncidentAttemptLog.Attempt attempt, Function<String, String> chosen) {
        if (!attempt.has(ShiftEvent.Type.END)) {
            throw new HttpErrorException(409, "Not yet", "End the drill first.");
        }
        if (!attempt.has(ShiftEvent.Type.CAUSE)) {
            var entry = new ShiftEvent(
                    ShiftEvent.Type.CAUSE, attempt.entries().getLast().second(), cause(drill, chosen));
            user.journal().inTransaction(() -> {
                logbook().add(attempt, entry);
                var findings = new ShiftEvaluation(new OnCallShift(
                        drill,
                        logbook().find(DrillType.id(drill), attempt.id().text()).entries()));
                if (findings.counts()) {
                    DrillRating standing = findings.standing();
                    logbook()
                            .rate(
                                    attempt,
                                    DrillType.id(drill),
                                    standing.level(),
                                    standing.reason(),
                                    findings.shift().now());
                }
            });
        }
        return attempt(drill, attempt.id().text());
    }
}
