package onsite.app.platform.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import onsite.app.OldRows;
import onsite.app.TestContext;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Old events were read leniently, and their conversion rescues as much.
@Tag("slow")
class OldMockEventsTest {
    private static final Random RANDOM = new Random(1);
    private static final String ROUND = "{'type':'coding','name':'Coding','minutes':45,'items':[]}";
    private static final String LOOP = """
            {'company':'meta','level':'senior','seed':7000000000000,'rounds':[{'phase':'onsite','type':'coding',\
            'name':'Coding','minutes':45,'questions':1,'veto':false,'onlyFor':'staff','also':['behavioral'],\
            'difficulties':['easy','hard'],'lookedFor':['Speed.'],'exercises':[{'type':'coding',\
            'exercise':'problem:two-sum','difficulty':'easy','minutes':35}],'gaps':[]}],'name':'Meta',\
            'link':'aaaaaaaaaaaaaaaaaaaaaaaaaa'}""";

    private static Store store;

    private final SessionId id = SessionId.next(RANDOM);

    @BeforeAll
    static void open(@TempDir Path home) {
        store = Store.open(
                home.resolve("onsite.db"), TestContext.of(home, System.err).migrations());
    }

    @AfterAll
    static void close() {
        store.close();
    }

    private void add(String kind, String body) {
        new OldRows(store.journal()).addEvent(id.text(), kind, body, Instant.EPOCH);
    }

    private List<Event> converted() {
        new OldRows(store.journal()).convert();
        return new MockEventLog(store.journal()).of(id);
    }

    @Test
    void anIntactLoopIsReadable() {
        add("loop", LOOP);

        assertThat(InterviewLoopState.of(converted()).orElseThrow().loop().seed())
                .isEqualTo(7_000_000_000_000L);
    }

    @ParameterizedTest
    @CsvSource({"hard, tough", "two-sum, Two Sum", "45, 5", "rounds, x"})
    void oneDamagedValueMakesALoopUnreadable(String right, String wrong) {
        add("loop", LOOP.replace(right, wrong));

        assertThat(InterviewLoopState.of(converted())).isEmpty();
    }

    @Test
    void unusableFieldsHaveDefaults() {
        add("round", ROUND);
        add("hint", "{'hint':'1','given':[],'new':1}");
        add("scored", "{'item':'2','vote':'maybe'}");
        add("graded", "{'grades':{'a':'no','b':7}}");
        add("graded", "{'grades':5}");
        add("run", "{'item':0,'submission':'../..'}");

        assertThat(converted().stream().skip(1).map(Event::body))
                .containsExactly(
                        new MockEvent.Hint(-1, OptionalInt.empty(), false),
                        new MockEvent.Scored(2, 0, "", Optional.empty()),
                        new MockEvent.Moved(-1),
                        new MockEvent.Moved(-1),
                        new MockEvent.Run(0, Optional.empty()));
    }

    @Test
    void aRoundLosesOnlyItsUnreadableExercises() {
        add("round", """
                {'type':'behavioural','name':'Behavioural','minutes':10,'loop':7,'foreseen':2,'items':\
                [null,{'type':'dance'},{'type':'behavioural','exercise':'led-a-project','minutes':10}]}""");

        assertThat(converted().getFirst().body())
                .usingRecursiveComparison()
                .ignoringFields("binding")
                .isEqualTo(RoundPlan.single(RoundType.BEHAVIORAL, ExerciseId.of("question:led-a-project"), 10));
    }

    private void addGradedQuestion() {
        add("round", """
                {'type':'behavioral','name':'Behavioral','minutes':30,'items':\
                [{'type':'behavioral','exercise':'led-a-project','minutes':30}]}""");
        add("notes", "{'item':0,'text':'I led the migration.'}");
        Instant end = Instant.EPOCH.plus(Duration.ofMinutes(20));
        new OldRows(store.journal())
                .addEvent(id.text(), "ended", "{}", end.minusSeconds(90))
                .addEvent(id.text(), "resumed", "{}", end.minusSeconds(60))
                .addEvent(id.text(), "ended", "{}", end)
                .addEvent(id.text(), "graded", "{'by':'self','grades':{'a':'yes'}}", end.plusSeconds(9));
    }

    @Test
    void anUndoneEndBecomesAPause() {
        addGradedQuestion();

        RoundState round = RoundState.of(converted()).orElseThrow();

        assertThat(round.endedAt()).contains(Instant.EPOCH.plus(Duration.ofMinutes(20)));
        assertThat(round.used(Instant.MAX)).isEqualTo(Duration.parse("PT19M30S"));
    }

    @Test
    void gradesThatNoPageHadRatedYetStillScheduleTheReview() {
        addGradedQuestion();

        RoundState round = RoundState.of(converted()).orElseThrow();

        assertThat(store.journal().entries(PracticeEntry.KIND).all(id.text() + "/0"))
                .extracting(JournalEntry::body)
                .isEqualTo(round.done(Optional.of(Grade.YES)));
    }
}
