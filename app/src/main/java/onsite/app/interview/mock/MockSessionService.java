package onsite.app.interview.mock;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import onsite.app.platform.rounds.FirstSight;
import onsite.app.platform.rounds.InterviewLoopPlan;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundLinker;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundResults;
import onsite.app.platform.rounds.RoundScorer;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.coach.mock.MockLoop;
import onsite.coach.mock.RoundResult;
import onsite.exercise.interview.RoundType;

/// Starts, updates and loads one user's mock rounds and loops. Thread-safe.
///
/// @param random must be unpredictable
/// @param foreseen see [RoundPlan#foreseen]
public record MockSessionService(
        Journal journal,
        FirstSight firstSight,
        Clock clock,
        RandomGenerator random,
        Function<RoundType, OptionalDouble> foreseen) {
    public RoundResults results() {
        return firstSight.results();
    }

    public RoundScorer scores() {
        return results().scorer();
    }

    private MockEventLog log() {
        return new MockEventLog(journal);
    }

    public Optional<RoundState> round(SessionId id) {
        return answerDrafts().replay(id);
    }

    AnswerDrafts answerDrafts() {
        return new AnswerDrafts(journal);
    }

    /// The latest attempt at a round of a loop.
    public Optional<RoundState> round(InterviewLoopState loop, int number) {
        return Optional.ofNullable(loop.rounds().get(number)).flatMap(this::round);
    }

    public Optional<InterviewLoopState> loop(SessionId id) {
        return InterviewLoopState.of(log().of(id));
    }

    /// A loop's started rounds, in order.
    public List<RoundState> rounds(InterviewLoopState loop) {
        return loop.rounds().keySet().stream()
                .sorted()
                .flatMap(number ->
                        round(loop, number).filter(round -> round.plan().number() == number).stream())
                .toList();
    }

    /// The earlier attempts at a loop's rounds, oldest first.
    public List<RoundState> replaced(InterviewLoopState loop) {
        return loop.replaced().stream().flatMap(id -> round(id).stream()).toList();
    }

    /// The rounds that belong to no loop, newest first.
    public List<RoundState> singles(int limit) {
        return log().startingWith(RoundPlan.class).reversed().stream()
                .filter(events -> events.getFirst()
                        .as(RoundPlan.class)
                        .flatMap(RoundPlan::loop)
                        .isEmpty())
                .limit(limit)
                .flatMap(events -> RoundState.of(events).stream())
                .toList();
    }

    public List<InterviewLoopState> loops(int limit) {
        return log().startingWith(InterviewLoopPlan.class).reversed().stream()
                .limit(limit)
                .flatMap(events -> InterviewLoopState.of(events).stream())
                .toList();
    }

    public SessionId begin(RoundPlan plan) {
        SessionId id = SessionId.next(random);
        append(id, plan.foreseeing(foreseen.apply(plan.type())));
        return id;
    }

    /// @param name of the company
    public SessionId begin(MockLoop loop, String name) {
        SessionId id = SessionId.next(random);

        append(id, InterviewLoopPlan.of(loop, name));

        return id;
    }

    /// Starts a round of a loop, or returns it if it has already started.
    public SessionId begin(InterviewLoopState loop, int number) {
        SessionId there = loop.rounds().get(number);
        if (there != null) {
            return there;
        }
        return begin(loop, loop.loop().rounds().get(number - 1), false);
    }

    private SessionId begin(InterviewLoopState loop, MockLoop.LoopRound round, boolean again) {
        int number = round.number();
        SessionId id = begin(RoundPlan.of(loop.id(), round));
        append(loop.id(), new MockEvent.Begun(number, id, again));

        // If two were started concurrently, the first one wins.
        return loop(loop.id()).map(now -> now.rounds().getOrDefault(number, id)).orElse(id);
    }

    public MockRoundLinker ownRooms() {
        return new MockRoundLinker(log(), clock, this::begin, firstSight);
    }

    /// A round's result; for a running round, as if it ended now.
    public RoundResult result(RoundState round) {
        return results().of(round);
    }

    /// The latest accepted submission.
    public Optional<Attempt> accepted(RoundExerciseState item) {
        return scores().attempts(item).reversed().stream()
                .filter(Attempt::accepted)
                .findFirst();
    }

    /// Starts a round of a loop again if it ended without a vote, and could still have been a yes.
    ///
    /// @param anew the round with other exercises
    public SessionId repeat(InterviewLoopState loop, MockLoop.LoopRound anew) {
        int number = anew.number();
        Optional<RoundState> before = round(loop, number)
                .filter(round -> round.ended() && result(round).canBeRepeated());
        return before.isPresent() ? begin(loop, anew, true) : begin(loop, number);
    }

    /// Returns the event's sequence number.
    public int add(RoundState round, MockEvent event) {
        if (!(event instanceof MockEvent.Notes)) {
            answerDrafts().record(round.id());
        }
        int seq = append(round.id(), event);
        if (round.ended() || event instanceof MockEvent.Ended) {
            round(round.id()).ifPresent(results()::keep);
        }

        return seq;
    }

    /// Oldest first.
    public List<RoundState> all() {
        return log().startingWith(RoundPlan.class).stream()
                .flatMap(events -> RoundState.of(events).stream())
                .toList();
    }

    private int append(SessionId session, MockEvent event) {
        return log().append(session, event, clock.instant());
    }

    /// The drafts of a round, most recently edited first.
    public List<Draft> codes(SessionId round) {
        return journal.drafts().of(round);
    }

    List<Draft> codes(RoundState round, RoundExerciseState item) {
        return codes(round.id()).stream()
                .filter(draft -> draft.editor() instanceof DraftKey.OfRound editor && editor.item() == item.index())
                .toList();
    }
}
