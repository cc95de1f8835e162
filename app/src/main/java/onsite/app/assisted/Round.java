package onsite.app.assisted;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.app.assisted.Step.Event;
import onsite.app.practice.Exercises;
import onsite.app.store.SubmissionId;
import onsite.app.store.TalkLog;
import onsite.codebase.assisted.Assisted;
import onsite.codebase.assisted.Proposal;
import onsite.codebase.assisted.TestRun;
import onsite.exercise.Identified;

/// The state of an assisted round, rebuilt from its event log.
///
/// @param steps in order; the first one started the round
public record Round(Assisted exercise, SubmissionId id, List<Step> steps) {

    public enum Phase {
        CODING,
        QUESTIONS,
        /// The hidden tests haven't finished.
        WAITING,
        OVER
    }

    /// Empty if the log doesn't belong to a round of this exercise.
    static Optional<Round> of(Assisted exercise, TalkLog.Talk talk) {
        var steps = new ArrayList<Step>();
        SortedMap<String, String> files = new TreeMap<>();
        int stage = 1;
        for (TalkLog.Said said : talk.said()) {
            Map<String, String> fields = said.fields();
            Optional<Event> event = Identified.of(Event.class, fields.getOrDefault(Step.TYPE, ""));
            if (event.isPresent()) {
                files = Step.changed(files, fields);
                stage = Math.min(exercise.stages(), stage + (event.get() == Event.ADVANCED ? 1 : 0));
                steps.add(new Step(steps.size(), event.get(), fields, said.at(), stage, files));
            }
        }
        return steps.isEmpty()
                        || !steps.getFirst().get("slug").equals(exercise.slug().text())
                ? Optional.empty()
                : Optional.of(new Round(exercise, talk.id(), List.copyOf(steps)));
    }

    public String address() {
        return address(exercise, id);
    }

    static String address(Assisted exercise, SubmissionId id) {
        return Exercises.address(exercise.id()) + "/" + id.text();
    }

    Stream<Step> all(Event event) {
        return steps.stream().filter(step -> step.event() == event);
    }

    Optional<Step> first(Event event) {
        return all(event).findFirst();
    }

    /// A field of the start event: the `seed`, the enclosing mock `round`, or the `folder` if the candidate uses their
    /// own editor.
    String begun(String field) {
        return steps.getFirst().get(field);
    }

    public Phase phase() {
        if (first(Event.SCORED).isPresent() && replay().isPresent()) {
            return Phase.OVER;
        }
        if (first(Event.ANSWERED).isPresent()) {
            return Phase.WAITING;
        }
        return first(Event.STOPPED).isPresent() ? Phase.QUESTIONS : Phase.CODING;
    }

    public int stage() {
        return steps.getLast().stage();
    }

    SortedMap<String, String> files() {
        return steps.getLast().files();
    }

    SortedMap<String, String> filesBefore(Step step) {
        return steps.get(Math.max(0, step.number() - 1)).files();
    }

    /// Increases with each change to the files.
    int version() {
        return (int) steps.stream()
                .filter(step -> !step.files().equals(filesBefore(step)))
                .count();
    }

    /// The steps of the coding phase.
    List<Step> coding() {
        return steps.stream().takeWhile(step -> step.event() != Event.STOPPED).toList();
    }

    Duration timeOf(Instant moment) {
        return Duration.between(steps.getFirst().at(), moment);
    }

    Optional<Replay> replay() {
        return all(Event.REPLAYED)
                .flatMap(step -> step.json(Replay.class).stream())
                .findFirst();
    }

    /// The latest test run in this stage.
    Optional<Step> lastTested() {
        return all(Event.TESTED).filter(step -> step.stage() == stage()).reduce((_, last) -> last);
    }

    /// Whether the visible tests have passed on the current code.
    boolean isGreen() {
        return lastTested()
                .filter(step -> step.files().equals(files()))
                .flatMap(step -> step.json(TestRun.class))
                .filter(TestRun::allPassed)
                .isPresent();
    }

    /// Omits offers whose proposal has since been removed from the exercise.
    List<Offer> offers() {
        List<Step> made = all(Event.PROPOSED).toList();
        var offers = new ArrayList<Offer>();
        for (Step step : made) {
            Optional<Proposal> proposal = step.get("model").isEmpty()
                    ? exercise.proposal(step.get("id"))
                    : ModelAssistant.proposal(exercise, step.get("text"));
            Optional<Step> decision = about(step, Event.APPLIED).or(() -> about(step, Event.DISCARDED));
            Optional<Step> closed = decision.or(() -> steps.stream()
                    .skip(step.number() + 1L)
                    .filter(Round::closes)
                    .findFirst());
            proposal.ifPresent(it -> offers.add(new Offer(step, it, decision, closed, about(step, Event.UNDID))));
        }
        return offers;
    }

    private static boolean closes(Step step) {
        return step.event() == Event.PROPOSED || step.event() == Event.ADVANCED || step.event() == Event.STOPPED;
    }

    private Optional<Step> about(Step offer, Event event) {
        String number = String.valueOf(offer.number());
        return all(event).filter(step -> step.get("offer").equals(number)).findFirst();
    }

    /// The proposal that waits for a decision.
    Optional<Offer> open() {
        return offers().stream().filter(offer -> offer.closed().isEmpty()).findFirst();
    }

    /// The newest proposal in the code whose files haven't changed since.
    Optional<Offer> undoable() {
        return offers().reversed().stream()
                .filter(Offer::isKept)
                .filter(offer -> {
                    Step applied = offer.decision().orElseThrow();
                    return !applied.files().equals(filesBefore(applied))
                            && offer.proposal().edits().stream()
                                    .map(Proposal.Replacement::file)
                                    .allMatch(file -> applied.files()
                                            .getOrDefault(file, "")
                                            .equals(files().get(file)));
                })
                .findFirst();
    }
}
