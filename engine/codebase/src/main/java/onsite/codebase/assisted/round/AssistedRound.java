package onsite.codebase.assisted.round;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.coach.session.SessionResult;
import onsite.coach.session.SessionState;
import onsite.coach.session.TimedEvent;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.ProposedEdit;
import onsite.codebase.assisted.TestRun;
import onsite.codebase.assisted.round.AssistedEvent.Advanced;
import onsite.codebase.assisted.round.AssistedEvent.Answered;
import onsite.codebase.assisted.round.AssistedEvent.Applied;
import onsite.codebase.assisted.round.AssistedEvent.Began;
import onsite.codebase.assisted.round.AssistedEvent.Discarded;
import onsite.codebase.assisted.round.AssistedEvent.Proposed;
import onsite.codebase.assisted.round.AssistedEvent.Replayed;
import onsite.codebase.assisted.round.AssistedEvent.Scored;
import onsite.codebase.assisted.round.AssistedEvent.Stopped;
import onsite.codebase.assisted.round.AssistedEvent.Tested;
import onsite.codebase.assisted.round.AssistedEvent.Undid;

/// The state of an assisted round, rebuilt from its event log.
///
/// @param steps in order; the first one started the round
public record AssistedRound(AssistedExercise exercise, List<AssistedStep> steps) implements SessionState {

    public enum Phase {
        CODING,
        QUESTIONS,
        /// The hidden tests haven't finished.
        WAITING,
        OVER
    }

    /// Empty if the events belong to another exercise.
    public static Optional<AssistedRound> of(AssistedExercise exercise, List<TimedEvent<AssistedEvent>> events) {
        if (!(events.getFirst().event() instanceof Began began
                && began.slug().equals(exercise.slug().text()))) {
            return Optional.empty();
        }
        var steps = new ArrayList<AssistedStep>();
        SortedMap<String, String> files = new TreeMap<>();
        int stage = 1;
        for (TimedEvent<AssistedEvent> each : events) {
            files = FileDeltas.apply(files, each.event().deltas());
            stage = Math.min(exercise.stages(), stage + (each.event() instanceof Advanced ? 1 : 0));
            steps.add(new AssistedStep(steps.size(), each.event(), each.at(), stage, files));
        }
        return Optional.of(new AssistedRound(exercise, List.copyOf(steps)));
    }

    @Override
    public String mockRound() {
        return began().round();
    }

    @Override
    public boolean isOver() {
        return phase() == Phase.OVER;
    }

    @Override
    public SessionResult result() {
        return AssistedScore.of(this).result();
    }

    public Stream<AssistedStep> all(Class<? extends AssistedEvent> type) {
        return steps.stream().filter(step -> step.is(type));
    }

    public <T extends AssistedEvent> Stream<T> events(Class<T> type) {
        return all(type).map(step -> type.cast(step.event()));
    }

    public Optional<AssistedStep> first(Class<? extends AssistedEvent> type) {
        return all(type).findFirst();
    }

    public Began began() {
        return (Began) steps.getFirst().event();
    }

    /// Whether the candidate works in their own editor.
    public boolean isInFolder() {
        return !began().folder().isEmpty();
    }

    public Phase phase() {
        if (first(Scored.class).isPresent() && replay().isPresent()) {
            return Phase.OVER;
        }
        if (first(Answered.class).isPresent()) {
            return Phase.WAITING;
        }
        return first(Stopped.class).isPresent() ? Phase.QUESTIONS : Phase.CODING;
    }

    public int stage() {
        return steps.getLast().stage();
    }

    public SortedMap<String, String> files() {
        return steps.getLast().files();
    }

    public SortedMap<String, String> filesBefore(AssistedStep step) {
        return steps.get(Math.max(0, step.number() - 1)).files();
    }

    /// Increases with each change to the files.
    public int version() {
        return (int) steps.stream()
                .filter(step -> !step.files().equals(filesBefore(step)))
                .count();
    }

    /// The steps of the coding phase.
    List<AssistedStep> coding() {
        return steps.stream().takeWhile(step -> !step.is(Stopped.class)).toList();
    }

    public Duration timeOf(Instant moment) {
        return Duration.between(steps.getFirst().at(), moment);
    }

    public Optional<HiddenTestReplay> replay() {
        return events(Replayed.class).flatMap(event -> event.replay().stream()).findFirst();
    }

    /// The latest test run in this stage.
    public Optional<AssistedStep> lastTested() {
        return all(Tested.class).filter(step -> step.stage() == stage()).reduce((_, last) -> last);
    }

    /// Whether the visible tests have passed on the current code.
    public boolean isGreen() {
        return lastTested()
                .filter(step -> step.files().equals(files()))
                .flatMap(AssistedStep::testRun)
                .filter(TestRun::allPassed)
                .isPresent();
    }

    /// Omits offers whose proposal has since been removed from the exercise.
    public List<PresentedProposal> offers() {
        List<AssistedStep> made = all(Proposed.class).toList();
        var offers = new ArrayList<PresentedProposal>();
        for (AssistedStep step : made) {
            Optional<ProposedEdit> proposal = step.model().isEmpty()
                    ? exercise.proposal(((Proposed) step.event()).id())
                    : LlmProposalParser.proposal(exercise, step.text());
            Optional<AssistedStep> decision = about(step, Applied.class).or(() -> about(step, Discarded.class));
            Optional<AssistedStep> closed = decision.or(() -> steps.stream()
                    .skip(step.number() + 1L)
                    .filter(AssistedRound::closes)
                    .findFirst());
            proposal.ifPresent(
                    it -> offers.add(new PresentedProposal(step, it, decision, closed, about(step, Undid.class))));
        }
        return offers;
    }

    private static boolean closes(AssistedStep step) {
        return step.is(Proposed.class) || step.is(Advanced.class) || step.is(Stopped.class);
    }

    private Optional<AssistedStep> about(AssistedStep offer, Class<? extends AssistedEvent> type) {
        return all(type).filter(step -> step.decides(offer)).findFirst();
    }

    /// The proposal that waits for a decision.
    public Optional<PresentedProposal> open() {
        return offers().stream().filter(offer -> offer.closed().isEmpty()).findFirst();
    }

    /// The newest proposal in the code whose files haven't changed since.
    public Optional<PresentedProposal> undoable() {
        return offers().reversed().stream()
                .filter(PresentedProposal::isKept)
                .filter(offer -> {
                    AssistedStep applied = offer.decision().orElseThrow();
                    return !applied.files().equals(filesBefore(applied))
                            && offer.proposal().edits().stream()
                                    .map(ProposedEdit.Replacement::file)
                                    .allMatch(file -> applied.files()
                                            .getOrDefault(file, "")
                                            .equals(files().get(file)));
                })
                .findFirst();
    }

    /// Whether a test with this name came from the assistant.
    boolean wasProposed(String test) {
        return offers().stream()
                .flatMap(offer -> offer.proposal().edits().stream())
                .anyMatch(edit -> edit.with().text().contains('"' + test + '"'));
    }
}
