package onsite.app.incident;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.Exercises;
import onsite.app.rounds.OwnRooms;
import onsite.app.rounds.RoundPlan;
import onsite.app.store.SubmissionId;
import onsite.app.web.Refusal;
import onsite.catalog.text.Wording;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.incident.drill.Cause;
import onsite.incident.drill.Drill;
import onsite.incident.shift.Diagnosis;
import onsite.incident.shift.Entry;
import onsite.incident.shift.Findings;
import onsite.incident.shift.Shift;
import onsite.incident.shift.Standing;

/// Starts, finds and concludes one user's drills.
record Desk(House house, Visit visit, RunningShops shops, SortedMap<Slug, Drill> drills) {

    Logbook logbook() {
        return new Logbook(visit.journal(), house.clock());
    }

    /// @throws Refusal if there's no such drill
    Drill drill(String slug) {
        return Objects.requireNonNull(drills.get(
                visit.practice().exercises().named(Exercises.DRILL, slug).id().slug()));
    }

    Optional<Drill> drill(Logbook.Attempt attempt) {
        return drills.values().stream()
                .filter(drill -> DrillType.id(drill).text().equals(attempt.exercise()))
                .findFirst();
    }

    Logbook.Attempt attempt(Drill drill, String id) {
        return shops.settled(visit.person(), logbook(), () -> logbook().find(DrillType.id(drill), id));
    }

    /// The shift that's running.
    Optional<OnCall> onCall() {
        return shops.of(visit.person())
                .flatMap(running -> drill(running.attempt()).map(drill -> new OnCall(drill, running)));
    }

    OnCall start(Drill drill) {
        SubmissionId id = SubmissionId.next(house.now(), house.random());
        return new OnCall(
                drill,
                shops.start(
                        visit.person(),
                        logbook(),
                        () -> logbook().begin(id, DrillType.id(drill), Map.of()),
                        (all, folder) -> all.start(drill, folder),
                        running -> new OnCall(drill, running).tick()));
    }

    /// @param sender the id of the enclosing mock round; may be empty
    Logbook.Attempt talk(Drill drill, String sender) {
        SubmissionId id = SubmissionId.next(house.now(), house.random());
        var item = new RoundPlan.Item(RoundType.DOMAIN, DrillType.id(drill), drill.minutes());
        String address = Exercises.address(DrillType.id(drill)) + "/" + id.text();
        return logbook()
                .begin(
                        id,
                        DrillType.id(drill),
                        Map.of(
                                "talk",
                                "yes",
                                "round",
                                rooms().enter(sender, item, address).text()));
    }

    OwnRooms rooms() {
        return house.rooms().apply(visit.person());
    }

    /// Validates the candidate's diagnosis, and returns the fields of a `CAUSE` entry.
    ///
    /// @param chosen maps each field name to a choice id, or `unknown`
    static Map<String, String> cause(Drill drill, Function<String, String> chosen) {
        Map<String, String> fields = new HashMap<>();
        for (Diagnosis.Question question : Diagnosis.questions(drill)) {
            List<String> ids = Stream.concat(question.choices().stream().map(Cause.Choice::id), Stream.of("unknown"))
                    .toList();
            String id = chosen.apply(question.field());
            if (!ids.contains(id)) {
                throw OnCall.refusal("For “" + question.field() + "”, choose " + Wording.either(ids) + ".");
            }
            fields.put(question.field(), id);
        }
        return fields;
    }

    /// Stores the candidate's diagnosis for a finished shift, and its rating. Only the first answer counts.
    Logbook.Attempt conclude(Drill drill, Logbook.Attempt attempt, Function<String, String> chosen) {
        if (!attempt.has(Entry.Type.END)) {
            throw new Refusal(409, "Not yet", "End the drill first.");
        }
        if (!attempt.has(Entry.Type.CAUSE)) {
            var entry = new Entry(Entry.Type.CAUSE, attempt.entries().getLast().second(), cause(drill, chosen));
            visit.journal().together(() -> {
                logbook().add(attempt, entry);
                var findings = new Findings(new Shift(
                        drill,
                        logbook().find(DrillType.id(drill), attempt.id().text()).entries()));
                if (findings.counts()) {
                    Standing standing = findings.standing();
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
