package onsite.app.interview.mock;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.rounds.MockEventLog.Kind;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.Test;

class RoundReplayTest {
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final SessionId ID = SessionId.next(new Random(1));

    private final List<Event> events = new ArrayList<>();

    private RoundReplayTest at(int second, Kind kind, String body) throws Exception {
        JsonNode json = new ObjectMapper().readTree(body.replace('\'', '"'));
        events.add(new Event(ID, events.size(), kind, json, NOON.plusSeconds(second)));
        return this;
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
        events.add(new Event(ID, 0, Kind.ROUND, plan.json(), NOON));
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
    void timeGoesToTheStageAndTheExerciseThatAreOn() throws Exception {
        begun().at(60, Kind.STAGE, "{'item':0,'stage':1}")
                .at(100, Kind.ITEM, "{'item':1}")
                .at(130, Kind.ITEM, "{'item':0}");

        RoundState state = state();

        assertThat(state.used(0, 0, second(150))).isEqualTo(Duration.ofSeconds(60));
        assertThat(state.used(0, 1, second(150))).isEqualTo(Duration.ofSeconds(60));
        assertThat(state.used(1, 0, second(150))).isEqualTo(Duration.ofSeconds(30));
        assertThat(state.used(second(150))).isEqualTo(Duration.ofSeconds(150));
    }

    @Test
    void anUnclearQuestionGetsItsAnswerWhenTheCandidateSaysWhatItMeans() throws Exception {
        begun().at(1, Kind.ASKED, "{'item':0,'text':'hmm, sizes?','maybe':[2,0]}")
                .at(2, Kind.ASKED, "{'item':0,'text':'sorted?','question':1}")
                .at(3, Kind.ASKED, "{'item':0,'question':2}")
                .at(4, Kind.ASKED, "{'item':0,'question':0}");

        List<RoundExerciseState.Asked> asked = state().items().getFirst().asked();

        assertThat(asked).extracting(RoundExerciseState.Asked::text).containsExactly("hmm, sizes?", "sorted?", "");
        assertThat(asked)
                .extracting(RoundExerciseState.Asked::index)
                .containsExactly(Optional.of(2), Optional.of(1), Optional.of(0));
    }

    @Test
    void aWithdrawnApproachLeavesNoTrace() throws Exception {
        begun().at(1, Kind.APPROACH, "{'item':0,'text':'sorted','reply':{'topic':'steps','question':'How?'}}")
                .at(1, Kind.STAGE, "{'item':0,'stage':1}")
                .at(2, Kind.WITHDRAWN, "{'item':0,'message':1}");

        RoundExerciseState item = state().items().getFirst();

        assertThat(item.approaches()).isEmpty();
        assertThat(item.replies()).isEmpty();
        assertThat(item.stage()).isZero();
    }

    @Test
    void noTimePassesInAPauseNorAfterTheEnd() throws Exception {
        begun().at(10, Kind.PAUSED, "{}").at(10_000, Kind.RESUMED, "{}").at(10_005, Kind.ENDED, "{}");

        assertThat(state().used(second(50_000))).isEqualTo(Duration.ofSeconds(15));
        assertThat(state().ended()).isTrue();
    }

    @Test
    void aClockThatIsSetBackTakesNoTimeAway() throws Exception {
        begun().at(60, Kind.STAGE, "{'item':0,'stage':1}").at(20, Kind.STAGE, "{'item':0,'stage':2}");

        assertThat(state().used(second(0))).isEqualTo(Duration.ofSeconds(60));
    }

    @Test
    void withAFriendCodeMayRunOnceThereIsAnApproachAndATest() throws Exception {
        begun();
        assertThat(state().items().getFirst().mayRun()).isFalse();
        at(1, Kind.APPROACH, "{'item':0,'text':'hash','time':'n','space':'n'}");
        assertThat(state().items().getFirst().mayRun()).isFalse();
        at(2, Kind.TEST, "{'item':0,'input':'[[1,2],3]','expected':'[0,1]'}");
        assertThat(state().items().getFirst().mayRun()).isTrue();
        assertThat(state().items().get(1).mayRun()).isFalse();
    }

    @Test
    void nothingIsAddedAfterTheEndButGrades() throws Exception {
        begun().at(5, Kind.ENDED, "{}")
                .at(6, Kind.HINT, "{'item':0,'hint':0,'given':true}")
                .at(7, Kind.PREDICTED, "{'grades':{'testing':'yes'}}")
                .at(8, Kind.GRADED, "{'grades':{'testing':'no'},'by':'self'}");

        assertThat(state().items().getFirst().hints()).isEmpty();
        assertThat(state().guess()).contains(Grade.YES);
        assertThat(state().given()).isEqualTo(Map.of("testing", Grade.NO));
    }

    @Test
    void theEndCanBeUndoneForAMinute() throws Exception {
        begun().at(100, Kind.ENDED, "{}").at(160, Kind.RESUMED, "{}");
        assertThat(state().ended()).isTrue();
        assertThat(state().undoEndWithin(second(130))).isEqualTo(Duration.ofSeconds(30));

        events.removeLast();
        at(159, Kind.RESUMED, "{}").at(200, Kind.HINT, "{'item':0,'hint':0}");
        assertThat(state().ended()).isFalse();
        assertThat(state().items().getFirst().hints()).hasSize(1);
        assertThat(state().used(second(209))).isEqualTo(Duration.ofSeconds(150));
    }

    @Test
    void theEndCannotBeUndoneOnceGradesArePredicted() throws Exception {
        begun().at(5, Kind.ENDED, "{}")
                .at(6, Kind.PREDICTED, "{'grades':{'testing':'yes'}}")
                .at(7, Kind.RESUMED, "{}");

        assertThat(state().ended()).isTrue();
    }

    @Test
    void aPredictionIsMadeOnceAndComesBeforeOnesOwnGrades() throws Exception {
        begun().at(5, Kind.ENDED, "{}").at(6, Kind.GRADED, "{'grades':{'testing':'no'},'by':'self'}");
        assertThat(state().given()).isEmpty();

        at(7, Kind.PREDICTED, "{'grades':{'testing':'yes'}}")
                .at(8, Kind.PREDICTED, "{'grades':{'testing':'strong-no'}}");
        assertThat(state().guess()).contains(Grade.YES);
    }

    @Test
    void theInterviewersGradesStandBeforeOnesOwn() throws Exception {
        begun().at(5, Kind.ENDED, "{}")
                .at(6, Kind.PREDICTED, "{'grades':{'testing':'yes'}}")
                .at(7, Kind.GRADED, "{'grades':{'testing':'strong-yes'},'by':'self'}")
                .at(8, Kind.GRADED, "{'grades':{'testing':'no'},'by':'interviewer'}");

        assertThat(state().given()).isEqualTo(Map.of("testing", Grade.NO));
    }

    @Test
    void aDamagedEventIsPassedOver() throws Exception {
        begun().at(1, Kind.HINT, "{'item':7,'hint':0}")
                .at(2, Kind.HINT, "{'item':0,'hint':'first'}")
                .at(3, Kind.STAGE, "{'item':0,'stage':-4}")
                .at(4, Kind.ITEM, "{'item':99}")
                .at(5, Kind.RUN, "{'item':0,'submission':'../..'}")
                .at(6, Kind.GRADED, "{'grades':5}");

        assertThat(state().item()).isZero();
        assertThat(state().items().getFirst().hints()).isEmpty();
        assertThat(state().items().getFirst().runs()).isEmpty();
        assertThat(RoundState.of(List.of())).isEmpty();
        assertThat(RoundState.of(events.subList(1, 3))).isEmpty();
    }
}
