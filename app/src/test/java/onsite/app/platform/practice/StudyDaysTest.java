package onsite.app.platform.practice;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import onsite.app.FeatureRegistry;
import onsite.app.TestContent;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.SchedulerSettings;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StudyDaysTest {
    private static final LoadedContent ALL = TestContent.all();
    private static final ExerciseId CARD =
            ExerciseId.card(ALL.decks().cards().getFirst().id());

    @TempDir
    private Path folder;

    private Store store;
    private PracticeHistory history;
    private Instant now = Instant.EPOCH;

    @BeforeEach
    void open() {
        store = Store.open(folder.resolve("onsite.db"));
        history = in("Europe/Berlin");
    }

    @AfterEach
    void close() {
        store.close();
    }

    private PracticeHistory in(String zone) {
        return new PracticeHistory(
                store.journal(),
                new MockRoundHistory(new MockEventLog(store.journal())),
                Feature.exercises(FeatureRegistry.ALL, ALL, store.journal()),
                ALL.interview(),
                new ReviewScheduler(SchedulerSettings.DEFAULT),
                ZoneId.of(zone),
                () -> now);
    }

    private void setClock(String time) {
        now = LocalDateTime.parse(time).atZone(history.zone()).toInstant();
    }

    private ExerciseReviewState review(String time, Rating... ratings) {
        setClock(time);
        for (Rating rating : ratings) {
            now = now.plusSeconds(1);
            new PracticeEntryLog(store.journal()).add(PracticeEntry.rated(CARD, rating, Duration.ofSeconds(9), now));
        }
        return history.now().of(CARD).orElseThrow();
    }

    private boolean isDue(String time) {
        setClock(time);
        return !DueCardQueue.of(history.now(), ALL.decks(), history, now).due().isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2026-11-10T03:59, due in 1 day", "2026-11-10T04:00, due now"})
    void listsAgreeWithTheQueue(String time, String words) {
        ExerciseReviewState card = review("2026-11-09T23:55", Rating.AGAIN, Rating.GOOD, Rating.GOOD);
        setClock(time);

        assertThat(new ReviewDates(Optional.empty(), history.zone(), now).standing(card))
                .endsWith(words);
    }

    /// Daylight saving time begins on March 29, and ends on October 25.
    @ParameterizedTest
    @CsvSource({
        "2026-11-09T23:55, 2026-11-10",
        "2026-11-10T01:00, 2026-11-10",
        "2026-03-28T03:30, 2026-03-28",
        "2026-03-28T23:55, 2026-03-29",
        "2026-10-24T04:30, 2026-10-25"
    })
    void oneDayEndsAtFourInTheMorning(String reviewed, String due) {
        ExerciseReviewState card = review(reviewed, Rating.AGAIN, Rating.GOOD, Rating.GOOD);

        assertThat(card.memory().interval()).hasDays(1);
        assertThat(isDue(due + "T03:59")).isFalse();
        assertThat(isDue(due + "T04:00")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClockThatWasAheadHidesNoCard(boolean seenBefore) {
        if (seenBefore) {
            review("2026-11-09T12:00", Rating.EASY);
        }
        review("2027-11-09T12:01", Rating.AGAIN);
        assertThat(isDue("2026-11-09T12:02")).isTrue();

        ExerciseReviewState card = review("2026-11-09T12:03", Rating.EASY);
        assertThat(card.times()).isEqualTo(seenBefore ? 3 : 2);
        assertThat(new PracticeEntryLog(store.journal()).lastCard(now)).contains(card.last());
        assertThat(isDue("2026-11-09T18:00")).isFalse();
        assertThat(isDue("2026-12-09T12:00")).isTrue();
    }

    @Test
    void aClockThatWasBehindLeavesNoTrace() {
        ExerciseReviewState card = review("2026-11-09T12:00", Rating.EASY);
        assertThat(isDue("2020-01-01T12:00")).isTrue();

        assertThat(isDue("2026-11-09T13:00")).isFalse();
        assertThat(history.now().of(CARD)).contains(card);
    }

    @Test
    void aDayStaysTheDayItWasAfterTravel() {
        history = in("Asia/Tokyo");
        for (String time : List.of("02T21:00", "03T06:00", "04T21:00", "05T06:00")) {
            review("2026-11-" + time, Rating.GOOD);
        }
        history = in("Europe/Berlin");
        review("2026-11-07T23:00", Rating.GOOD);

        assertThat(history.now().days().keySet())
                .extracting(LocalDate::getDayOfMonth)
                .containsExactly(2, 3, 4, 5, 7);
    }

    @Test
    void aSubmissionThatIsRatedAfterTravelKeepsItsDay() {
        history = in(ZoneId.systemDefault().getId());
        for (String time : List.of("2026-11-03T03:59", "2026-11-03T04:00")) {
            setClock(time);
            SubmissionId id = SubmissionId.next(now, new Random(1));
            store.submissions()
                    .acceptHere(
                            PersonId.LOCAL,
                            id,
                            Submission.of(new Slug("two-sum"), Language.JAVA, "class Solution {}"),
                            new TestScope.All(),
                            now);
            store.submissions().judged(id, Judgements.accepted(), now);
        }
        setClock("2026-11-07T12:00");

        assertThat(in("Asia/Kathmandu").now().days().keySet())
                .extracting(LocalDate::getDayOfMonth)
                .containsExactly(2, 3);
    }
}
