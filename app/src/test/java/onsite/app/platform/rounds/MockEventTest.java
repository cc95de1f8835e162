package onsite.app.platform.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Stream;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Intent;
import onsite.interviewer.Move;
import onsite.interviewer.Topic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MockEventTest {
    private static final SessionId ID = new SessionId("a".repeat(26));
    private static final Optional<SubmissionId> SUBMISSION = SubmissionId.of("b".repeat(26));
    private static final RoundPlan.Item PROBLEM =
            new RoundPlan.Item(RoundType.CODING, ExerciseId.of("two-sum"), 35, true, true);

    private static final Optional<InterviewerReply> REPLY = Optional.of(new InterviewerReply(
            List.of(1000),
            "tiny",
            "It timed out.",
            true,
            Optional.of(new InterviewerReply.Spoken(Move.PROBE, Topic.Criterion.of("result"), "Yes.", "How?", 1))));

    private static final InterviewLoopPlan.StoredRound ROUND_OF_LOOP = new InterviewLoopPlan.StoredRound(
            LoopPhase.ONSITE,
            RoundType.CODING,
            "Coding",
            45,
            5,
            1,
            true,
            true,
            Optional.of("staff"),
            List.of(RoundType.BEHAVIORAL),
            List.of(Difficulty.EASY, Difficulty.HARD),
            List.of("Speed."),
            List.of(new InterviewLoopPlan.StoredExercise(RoundType.CODING, PROBLEM.exercise(), Difficulty.EASY, 35)),
            List.of("No story."));

    private static final List<MockEvent> EXAMPLES = List.of(
            RoundPlan.single(new Slug("two-sum"), 45).withFriend(),
            new RoundPlan(Optional.of(ID), 2, RoundType.CODING, "Coding", 45, List.of(PROBLEM), OptionalDouble.of(0))
                    .asPicked(),
            new InterviewLoopPlan(new Slug("meta"), Level.SENIOR, 7_000_000_000_000L, List.of(ROUND_OF_LOOP), "Meta"),
            new MockEvent.Begun(1, ID, true),
            new MockEvent.Paused(OptionalInt.empty()),
            new MockEvent.Resumed(OptionalInt.of(0)),
            new MockEvent.Ended(OptionalInt.of(1)),
            new MockEvent.Ended(OptionalInt.empty(), false),
            new MockEvent.Moved(1),
            new MockEvent.Extra(PROBLEM),
            new MockEvent.Interrupted(),
            new MockEvent.Retried(ID, 1_795_521_600_000L),
            new MockEvent.Stage(0, 2),
            new MockEvent.Asked(0, "hm", OptionalInt.of(1), Optional.of(List.of()), Optional.empty(), Optional.empty()),
            MockEvent.Asked.typed(0, "I quit", Intent.GIVING_UP, REPLY),
            new MockEvent.Said(0, "Go on."),
            new MockEvent.Said(0, "How?", Optional.of(InterviewerReply.NONE)),
            new MockEvent.Hint(0, OptionalInt.of(0), true),
            new MockEvent.Withdrawn(0, 3),
            new MockEvent.Test(0, "[1]", "1", "It returns at once."),
            new MockEvent.Run(0, Optional.empty()),
            new MockEvent.Submitted(0, SUBMISSION),
            new MockEvent.Notes(0, ""),
            new MockEvent.Opened(0, "/design/news-feed/1"),
            new MockEvent.Scored(0, 0, "It fell.", Optional.empty()),
            new MockEvent.Scored(0, 16, "It held.", Optional.of(Grade.YES)));

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(MockEventTest::records)
                : Stream.of(type);
    }

    @Test
    void everyRecordHasAnExample() {
        assertThat(EXAMPLES)
                .<Class<?>>extracting(Object::getClass)
                .hasSameElementsAs(records(MockEvent.class).toList());
    }

    @Test
    void everyEventIsReadAsItWasStored(@TempDir Path home) {
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            EXAMPLES.forEach(event -> new MockEventLog(store.journal()).append(ID, event, Instant.EPOCH));
        }

        try (Store store = Store.open(home.resolve("onsite.db"))) {
            assertThat(new MockEventLog(store.journal()).of(ID))
                    .extracting(Event::body)
                    .containsExactlyElementsOf(EXAMPLES);
        }
    }
}
