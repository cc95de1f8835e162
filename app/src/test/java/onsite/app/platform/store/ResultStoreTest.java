package onsite.app.platform.store;

import static onsite.app.platform.store.JournalTest.exported;
import static onsite.app.platform.store.JournalTest.imported;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import onsite.app.Debriefs;
import onsite.app.TestContent;
import onsite.app.exercises.coding.Judgements;
import onsite.app.group.people.MemberStore;
import onsite.app.platform.rounds.KeptMeasurement;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundResults;
import onsite.app.platform.rounds.RoundScorer;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.coach.mock.RoundResult;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Which facts replace a round's stored result. A later version is played by a rule that gives no vote.
@Tag("slow")
class ResultStoreTest {
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final Instant END = NOON.plusSeconds(1800);
    private static final ExerciseId KATA = ExerciseId.of("kata:bounded-queue");
    private static final SessionId ROUND = SessionId.next(new Random(1));
    private static final SubmissionId SUBMISSION = SubmissionId.next(NOON, new Random(2));
    private static final StandardMeasure TODAY = StandardMeasure.VERDICTS;
    private static final StandardMeasure LATER = StandardMeasure.TESTS;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("onsite.app.platform.store.Databases#chosen")
    void laterRulesAndLaterGradesKeepTheMeasurements(Databases database) {
        try (Store store = database.open(folder, "here")) {
            finishAccepted(store);
            RoundResult first = result(store, TODAY);
            assertThat(first.vote()).contains(Grade.YES);
            assertThat(result(store, LATER).measured()).isEqualTo(first.measured());

            Debriefs.byFriend(store.journal(), ROUND, Grade.NO, "", END);

            assertThat(result(store, LATER).measured()).isEqualTo(first.measured());
            assertThat(stored(store)).hasSize(1);
        }
    }

    @ParameterizedTest
    @MethodSource("onsite.app.platform.store.Databases#chosen")
    void aResultWaitsForATestRun(Databases database) {
        try (Store store = database.open(folder, "here")) {
            var run = Submission.of(new Slug("two-sum"), Language.PYTHON, "pass");
            add(store, RoundPlan.single(RoundType.CODING, run.exercise(), 40), NOON);
            store.submissions()
                    .accept(PersonId.LOCAL, SUBMISSION, run, new TestScope.Custom(List.of("[[1,2],3]")), NOON);
            add(store, new MockEvent.Run(0, Optional.of(SUBMISSION)), NOON);
            add(store, new MockEvent.Ended(OptionalInt.empty()), END);

            assertThat(result(store, StandardMeasure.CODING).settled()).isFalse();
            assertThat(stored(store)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("onsite.app.platform.store.Databases#chosen")
    void aResultWaitsForItsVerdicts(Databases database) {
        try (Store store = database.open(folder, "here")) {
            finish(store, KATA);
            submit(store, NOON.plusSeconds(1200));
            assertThat(result(store, TODAY).settled()).isFalse();
            assertThat(stored(store)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("onsite.app.platform.store.Databases#chosen")
    void aSubmissionThatAnImportAddsAfterItsRoundStillCounts(Databases database) {
        try (Store store = database.open(folder, "here")) {
            finish(store, KATA);
            assertThat(result(store, TODAY).vote()).contains(Grade.NO);

            accept(store, NOON.plusSeconds(1200));

            assertThat(result(store, TODAY).vote()).contains(Grade.YES);
        }
    }

    @ParameterizedTest
    @MethodSource("onsite.app.platform.store.Databases#chosen")
    void aMissingProblemStoresNothing(Databases database) {
        try (Store store = database.open(folder, "here")) {
            finish(store, ExerciseId.problem(new Slug("no-such-problem")));
            assertThat(result(store, StandardMeasure.CODING).vote()).isEmpty();
            assertThat(stored(store)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("onsite.app.platform.store.Databases#chosen")
    void aDamagedResultIsComputedAgain(Databases database) {
        try (Store store = database.open(folder, "here")) {
            finishAccepted(store);
            store.update(
                    "insert into entries (person, kind, id, body, at) values (?, 'measurement', ?, '{}', 1)",
                    PersonId.LOCAL.n(),
                    ROUND.text());
            assertThat(result(store, TODAY).vote()).contains(Grade.YES);
            assertThat(stored(store)).hasSize(1);
        }
    }

    @ParameterizedTest
    @MethodSource("onsite.app.platform.store.Databases#chosen")
    void simultaneousVersionsAgree(Databases database) {
        try (Store store = database.open(folder, "here")) {
            finishAccepted(store);
            var rival = CompletableFuture.supplyAsync(() -> result(store, LATER));
            assertThat(result(store, TODAY).measured()).isEqualTo(rival.join().measured());
            assertThat(stored(store)).hasSize(1);
        }
    }

    @ParameterizedTest
    @MethodSource("onsite.app.platform.store.Databases#chosen")
    void twoComputersAgreeOnTheOlderResult(Databases database) throws IOException {
        try (Store store = database.open(folder, "here");
                Store other = database.open(folder, "there")) {
            finishAccepted(store);
            finishAccepted(other);
            RoundResult older = result(store, TODAY);
            assertThat(result(other, LATER, END.plusSeconds(120)).vote()).isEmpty();

            imported(other, other.journal(), exported(store, store.journal()));
            imported(store, store.journal(), exported(other, other.journal()));

            assertThat(List.of(result(store, LATER), result(other, LATER)))
                    .extracting(RoundResult::measured)
                    .containsOnly(older.measured());
        }
    }

    @ParameterizedTest
    @MethodSource("onsite.app.platform.store.Databases#chosen")
    void aDeletedPersonGetsNoResults(Databases database) {
        try (Store store = database.open(folder, "here")) {
            finishAccepted(store);
            result(store, TODAY);
            PersonId person = store.person("gone", NOON);
            ResultStore<KeptMeasurement> theirs = store.journal(person).results(KeptMeasurement.KIND);
            new MemberStore(store).remove(person);

            theirs.keep(ROUND.text(), stored(store).getFirst(), _ -> true, END);

            assertThat(theirs.all(ROUND.text())).isEmpty();
        }
    }

    private static void finishAccepted(Store store) {
        finish(store, KATA);
        accept(store, NOON.plusSeconds(1200));
    }

    private static void finish(Store store, ExerciseId exercise) {
        add(store, RoundPlan.single(RoundType.CODING, exercise, 40), NOON);
        add(store, new MockEvent.Ended(OptionalInt.empty()), END);
    }

    private static void add(Store store, MockEvent event, Instant at) {
        new MockEventLog(store.journal()).append(ROUND, event, at);
    }

    private static void submit(Store store, Instant at) {
        var code = new Submission(
                KATA, Language.JAVA, new TreeMap<>(Map.of("Queue.java", "class Queue {}")), Optional.empty());
        store.submissions().accept(PersonId.LOCAL, SUBMISSION, code, new TestScope.All(), at);
    }

    private static void accept(Store store, Instant at) {
        submit(store, at);
        store.submissions().judged(SUBMISSION, Judgements.accepted(), at);
    }

    private static List<KeptMeasurement> stored(Store store) {
        return store.journal().results(KeptMeasurement.KIND).all(ROUND.text());
    }

    private static RoundResult result(Store store, StandardMeasure rule) {
        return result(store, rule, END.plusSeconds(60));
    }

    private static RoundResult result(Store store, StandardMeasure rule, Instant now) {
        Clock clock = Clock.fixed(now, ZoneOffset.UTC);
        Journal journal = store.journal();
        var scorer = new RoundScorer(journal, TestContent.all().catalog(), List::of, _ -> Optional.empty(), _ -> rule);
        RoundState round = RoundState.of(new MockEventLog(journal).of(ROUND)).orElseThrow();
        return new RoundResults(journal, scorer, clock).of(round);
    }
}
