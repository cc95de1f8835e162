package onsite.app.interview.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Random;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEvent.Asked;
import onsite.app.platform.rounds.MockEvent.Hint;
import onsite.app.platform.rounds.MockEvent.Moved;
import onsite.app.platform.rounds.MockEvent.Run;
import onsite.app.platform.rounds.MockEvent.Stage;
import onsite.app.platform.rounds.MockEvent.Withdrawn;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Intent;
import org.junit.jupiter.api.Test;

class RoundReplayTest {
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final SessionId ID = SessionId.next(new Random(1));

    private static final MockEvent PAUSED = new MockEvent.Paused(OptionalInt.empty());
    private static final MockEvent RESUMED = new MockEvent.Resumed(OptionalInt.empty());
    private static final MockEvent ENDED = new MockEvent.Ended(OptionalInt.empty());

    private final List<Event> events = new ArrayList<>();

    private RoundReplayTest at(int second, MockEvent event) {
        events.add(new Event(ID, events.size(), event, NOON.plusSeconds(second)));
        return this;
    }

    private static MockEvent asked(String text, int question) {
        return new Asked(0, text, OptionalInt.of(question), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private RoundReplayTest begun() {
        var plan = new RoundPlan(
                Optional.empty(),
                1,
                RoundType.CODING,
                "Phone screen",
                45,
                List.of(
                        new RoundPlan.Item(RoundType.CODING, ExerciseId.of("two-sum"), 35),
                        new RoundPlan.Item(RoundType.BEHAVIORAL, ExerciseId.of("question:led-a-project"), 10)),
                OptionalDouble.of(0.25));
        events.add(new Event(ID, 0, plan, NOON));
        return this;
    }

    private RoundState state() {
        return RoundState.of(events).orElseThrow();
    }

    private static Instant second(int second) {
        return NOON.plusSeconds(second);
    }

    @Test
    void whatPracticePromisedIsKept() {
        assertThat(begun().state().plan().foreseen()).hasValue(0.25);
    }

    @Test
    void timeGoesToTheStageAndTheExerciseThatAreOn() {
        begun().at(60, new Stage(0, 1)).at(100, new Moved(1)).at(130, new Moved(0));

        RoundState state = state();

        assertThat(state.used(0, 0, second(150))).isEqualTo(Duration.ofSeconds(60));
        assertThat(state.used(0, 1, second(150))).isEqualTo(Duration.ofSeconds(60));
        assertThat(state.used(1, 0, second(150))).isEqualTo(Duration.ofSeconds(30));
        assertThat(state.used(second(150))).isEqualTo(Duration.ofSeconds(150));
    }

    @Test
    void anUnclearQuestionGetsItsAnswerWhenTheCandidateSaysWhatItMeans() {
        begun().at(
                        1,
                        new Asked(
                                0,
                                "hmm, sizes?",
                                OptionalInt.empty(),
                                Optional.of(List.of(2, 0)),
                                Optional.empty(),
                                Optional.empty()))
                .at(2, asked("sorted?", 1))
                .at(3, asked("", 2))
                .at(4, asked("", 0));

        List<RoundExerciseState.Asked> asked = state().items().getFirst().asked();

        assertThat(asked).extracting(RoundExerciseState.Asked::text).containsExactly("hmm, sizes?", "sorted?", "");
        assertThat(asked)
                .extracting(RoundExerciseState.Asked::index)
                .containsExactly(Optional.of(2), Optional.of(1), Optional.of(0));
    }

    @Test
    void aWithdrawnMessageLeavesNoTrace() {
        begun().at(1, Asked.typed(0, "sorted", Intent.REMARK, Optional.of(InterviewerReply.listening(true))))
                .at(2, new Withdrawn(0, 1));

        RoundExerciseState item = state().items().getFirst();

        assertThat(item.asked()).isEmpty();
        assertThat(item.replies()).isEmpty();
    }

    @Test
    void noTimePassesInAPauseNorAfterTheEnd() {
        begun().at(10, PAUSED).at(10_000, RESUMED).at(10_005, ENDED);

        assertThat(state().used(second(50_000))).isEqualTo(Duration.ofSeconds(15));
        assertThat(state().ended()).isTrue();
    }

    @Test
    void aClockThatIsSetBackTakesNoTimeAway() {
        begun().at(60, new Stage(0, 1)).at(20, new Stage(0, 2));

        assertThat(state().used(second(0))).isEqualTo(Duration.ofSeconds(60));
    }

    @Test
    void nothingIsAddedAfterTheEnd() {
        begun().at(5, ENDED).at(6, RESUMED).at(7, new Hint(0, OptionalInt.of(0), true));

        assertThat(state().ended()).isTrue();
        assertThat(state().items().getFirst().hints()).isEmpty();
        assertThat(state().used(second(100))).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void anEventThatMakesNoSenseIsPassedOver() {
        begun().at(1, new Hint(7, OptionalInt.of(0), false))
                .at(2, new Hint(0, OptionalInt.empty(), false))
                .at(3, new Stage(0, -4))
                .at(4, new Moved(99))
                .at(5, new Run(0, Optional.empty()));

        assertThat(state().item()).isZero();
        assertThat(state().items().getFirst().hints()).isEmpty();
        assertThat(state().items().getFirst().runs()).isEmpty();
        assertThat(RoundState.of(List.of())).isEmpty();
        assertThat(RoundState.of(events.subList(1, 3))).isEmpty();
    }
}
