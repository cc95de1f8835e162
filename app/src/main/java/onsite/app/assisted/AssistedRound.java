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
import onsite.app.assisted.AssistedStep.Event;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.store.ConversationLog;
import onsite.app.store.SubmissionId;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.Proposal;
import onsite.codebase.assisted.TestRun;
import onsite.exercise.Identified;

/// The state of an assisted round, rebuilt from its event log.
///
/// @param steps in order; the first one started the round
public record AssistedRound(AssistedExercise exercise, SubmissionId id, List<AssistedStep> steps) {

    public enum Phase {
        CODING,
        QUESTIONS,
        /// The hidden tests haven't finished.
        WAITING,
        OVER
    }

    /// Empty if the log doesn't belong to a round of this exercise.
    static Optional<AssistedRound> of(AssistedExercise exercise, ConversationLog.StoredConversation talk) {
        var steps = new ArrayList<AssistedStep>();
        SortedMap<String, String> files = new TreeMap<>();
        int stage = 1;
        for (ConversationLog.SessionEvent said : talk.said()) {
            Map<String, String> fields = said.fields();
            Optional<Event> event = Identified.of(Event.class, fields.getOrDefault(AssistedStep.TYPE, ""));
            if (event.isPresent()) {
                files = AssistedStep.changed(files, fields);
                stage = Math.min(exercise.stages(), stage + (event.get() == Event.ADVANCED ? 1 : 0));
                steps.add(new AssistedStep(steps.size(), event.get(), fields, said.at(), stage, files));
            }
        }
        return steps.isEmpty()
                        || !steps.getFirst().get("slug").equals(exercise.slug().text())
                ? Optional.empty()
                : Optional.of(new AssistedRound(exercise, talk.id(), List.copyOf(steps)));
    }

    public String address() {
        return address(exercise, id);
    }

    static String address(AssistedExercise exercise, SubmissionId id) {
        return ExerciseRegistry.address(exercise.id()) + "/" + id.text();
    }

    Stream<AssistedStep> all(Event event) {
        return steps.stream().filter(step -> step.event() == event);
    }

    Optional<AssistedStep> first(Event event) {
        return all(event).findFirst();
    }

    /// A field of the start event: the `seed`, the enclosing mock `round`, or the `folder` if the candidate uses
    /// their own editor.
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

    SortedMap<String, String> filesBefore(AssistedStep step) {
        return steps.get(Math.max(0, step.number() - 1)).files();
    }

    /// Increases with each change to the files.
    int version() {
        return (int) steps.stream()
                .filter(step -> !step.files().equals(filesBefore(step)))
                .count();
    }

    /// The steps of the coding phase.
    List<AssistedStep> coding() {
        return steps.stream().takeWhile(step -> step.event() != Event.STOPPED).toList();
    }

    Duration timeOf(Instant moment) {
        return Duration.between(steps.getFirst().at(), moment);
    }

    Optional<HiddenTestReplay> replay() {
        return all(Event.REPLAYED)
                .flatMap(step -> step.json(HiddenTestReplay.class).stream())
                .findFirst();
    }

    /// The latest test run in this stage.
    Optional<AssistedStep> lastTested() {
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
    List<ProposalOffer> offers() {
        List<AssistedStep> made = all(Event.PROPOSED).toList();
        var offers = new ArrayList<ProposalOffer>();
        for (AssistedStep step : made) {
            Optional<Proposal> proposal = step.get("model").isEmpty()
                    ? exercise.proposal(step.get("id"))
                    : ModelAssistant.proposal(exercise, step.get("text"));
            Optional<AssistedStep> decision = about(step, Event.APPLIED).or(() -> about(step, Event.DISCARDED));
            Optional<AssistedStep> closed = decision.or(() -> steps.stream()
                    .skip(step.number() + 1L)
                    .filter(AssistedRound::closes)
                    .findFirst());
            proposal.ifPresent(
                    it -> offers.add(new ProposalOffer(step, it, decision, closed, about(step, Event.UNDID))));
        }
        return offers;
    }

    private static boolean closes(AssistedStep step) {
        return step.event() == Event.PROPOSED || step.event() == Event.ADVANCED || step.event() == Event.STOPPED;
    }

    private Optional<AssistedStep> about(AssistedStep offer, Event event) {
        String number = String.valueOf(offer.number());
        return all(event).filter(step -> step.get("offer").equals(number)).findFirst();
    }

    /// The proposal that waits for a decision.
    Optional<ProposalOffer> open() {
        return offers().stream().filter(offer -> offer.closed().isEmpty()).findFirst();
    }

    /// The newest proposal in the code whose files haven't changed since.
    Optional<ProposalOffer> undoable() {
        return offers().reversed().stream()
                .filter(ProposalOffer::isKept)
                .filter(offer -> {
                    AssistedStep applied = offer.decision().orElseThrow();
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
