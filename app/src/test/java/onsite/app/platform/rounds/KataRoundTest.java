package onsite.app.platform.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import onsite.app.FeatureRegistry;
import onsite.app.TestContent;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.context.Feature;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundType;
import onsite.runner.sandbox.HostFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KataRoundTest {
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final ExerciseId KATA = ExerciseId.of("kata:bounded-queue");

    @TempDir
    private Path directory;

    private static Instant after(int minutes) {
        return NOON.plus(Duration.ofMinutes(minutes));
    }

    @ParameterizedTest
    @CsvSource({"20, 0, YES", "70, 0, NO", "70, 30, YES"})
    void timeCountsUntilTheFirstAcceptedSubmissionWithoutPauses(int accepted, int pause, Grade vote) {
        assertThat(vote(accepted, pause, _ -> Judgements.accepted())).contains(vote);
    }

    @Test
    void aFullDiskIsNoReasonToVoteNo() {
        assertThat(vote(20, 0, code -> Judgement.error(code, HostFailure.DISK.sentence(), "")))
                .isEmpty();
    }

    private Optional<Grade> vote(int accepted, int pause, Function<Submission, Judgement> judge) {
        try (Store store = Store.open(directory.resolve("onsite.db"))) {
            var random = new Random(1);
            MockEventLog log = new MockEventLog(store.journal());
            SessionId round = SessionId.next(random);

            log.append(round, RoundPlan.single(RoundType.CODING, KATA, 40), NOON);

            log.append(round, new MockEvent.Paused(OptionalInt.empty()), after(5));
            log.append(round, new MockEvent.Resumed(OptionalInt.empty()), after(5 + pause));
            var code = new Submission(
                    KATA, Language.JAVA, new TreeMap<>(Map.of("Queue.java", "class Queue {}")), Optional.empty());
            for (Instant at : List.of(after(accepted), after(170))) {
                SubmissionId id = SubmissionId.next(at, random);
                store.submissions().accept(PersonId.LOCAL, id, code, new TestScope.All(), at);
                store.submissions().judged(id, judge.apply(code), at);
            }
            log.append(round, new MockEvent.Ended(OptionalInt.empty()), after(180));

            var scores = new RoundResults(
                    store.journal(),
                    new RoundScorer(
                            store.journal(),
                            TestContent.all().catalog(),
                            List::of,
                            _ -> Optional.empty(),
                            Feature.roundKinds(FeatureRegistry.ALL)::measure),
                    Clock.fixed(after(200), ZoneOffset.UTC));

            return scores.of(RoundState.of(log.of(round)).orElseThrow()).vote();
        }
    }
}
