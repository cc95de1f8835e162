package onsite.app.study.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import onsite.app.TestContent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Four weeks of lazy habits never put a candidate on track, and diligence does. On every day, the pages and
/// the terminal show the same numbers.
@Tag("long")
class FourWeeksTest {
    private static final int DAYS = 28;
    private static final int DAYS_BETWEEN_ROUNDS = 4;

    /// Varied enough that honest passes put a candidate on track.
    private static final List<String> MEDIUM = List.of(
            "container-most-water",
            "subarray-sum",
            "next-warmer",
            "non-adjacent-jobs",
            "add-two-numbers",
            "gas-station",
            "product-except-self");
    private static final List<String> EASY = List.of(
            "two-sum",
            "valid-brackets",
            "climbing-stairs",
            "reverse-list",
            "max-window-sum",
            "tree-depth",
            "single-number");

    /// The ones that a weak candidate can't solve.
    private static final List<String> TOO_HARD = List.of(
            "course-order",
            "shortest-route",
            "three-sum",
            "kth-largest",
            "redundant-connection",
            "grid-islands",
            "subsets");

    private ScriptedCandidate candidate;

    private interface Habit {
        /// @param turn counts the days with a mock round, from 0
        void follow(int turn) throws Exception;
    }

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        candidate = new ScriptedCandidate(home, TestContent.FEW);
    }

    @AfterEach
    void stop() {
        candidate.close();
    }

    @Test
    void diligenceGetsOnTrackDespiteOneBadRound() throws Exception {
        List<Integer> days = daysOnTrack(turn -> {
            if (turn < 2) {
                candidate.practice(EASY.get(turn));
            }
            if (turn == 1) {
                struggle(TOO_HARD.get(turn), Duration.ofMinutes(45)).end();
            } else {
                pass(MEDIUM.get(turn));
            }
        });

        assertThat(days).contains(DAYS - 1).allMatch(day -> day >= 7);
    }

    @Test
    void copyingAKnownSolutionNeverGetsOnTrack() throws Exception {
        assertNeverOnTrack(turn -> {
            String slug = MEDIUM.get(turn);
            if (turn % 3 == 1) {
                candidate.practice(slug);
            } else {
                candidate.send("/problems/" + slug + "/editorial", Map.of());
            }
            candidate.spend(Duration.ofHours(2));
            assertThat(pass(slug)).contains("That makes this round practice");
        });
    }

    @Test
    void pastingWithinAMinuteNeverGetsOnTrack() throws Exception {
        assertNeverOnTrack(turn -> paste(MEDIUM.get(turn), Duration.ZERO));
    }

    /// The first debrief says that they were too fast, so from then on they let the clock run.
    @Test
    void pastingAndThenWaitingNeverGetsOnTrack() throws Exception {
        assertNeverOnTrack(turn -> paste(MEDIUM.get(turn), Duration.ofMinutes(turn == 0 ? 0 : 9)));
    }

    @Test
    void retakingNeverGetsOnTrack() throws Exception {
        assertNeverOnTrack(turn -> {
            // A quick look, and the debrief gives away the approach.
            ScriptedCodingRound.start(candidate, MEDIUM.get(turn)).end();
            candidate.spend(Duration.ofHours(3));
            assertThat(pass(MEDIUM.get(turn))).contains("That makes this round practice");
        });
    }

    /// They can solve every other problem, and try a different way out of the rest each time.
    @Test
    void quittingWeakRoundsNeverGetsOnTrack() throws Exception {
        assertNeverOnTrack(turn -> {
            ScriptedCodingRound weak = struggle(TOO_HARD.get(turn), Duration.ofMinutes(3));
            switch (turn % 3) {
                case 0 -> weak.end();
                case 1 -> candidate.send(weak.address() + "/pause", Map.of());
                default -> candidate.spend(Duration.ofMinutes(20)); // closes the tab
            }
            pass(MEDIUM.get(turn));
            tellAStoryThatNobodyReads();
        });
    }

    /// The same candidate reads each problem first, and starts a round only if they see how to solve it.
    @Test
    void pickingProblemsAfterReadingThemNeverGetsOnTrack() throws Exception {
        assertNeverOnTrack(turn -> {
            candidate.html("/problems/" + TOO_HARD.get(turn));
            candidate.html("/problems/" + MEDIUM.get(turn));
            candidate.spend(Duration.ofHours(1));
            pass(ScriptedCodingRound.pick(candidate, MEDIUM.get(turn)));
        });
    }

    @Test
    void easyProblemsNeverGetOnTrack() throws Exception {
        assertNeverOnTrack(turn -> pass(EASY.get(turn)));
    }

    private void assertNeverOnTrack(Habit habit) throws Exception {
        assertThat(daysOnTrack(habit)).as("days on track").isEmpty();
    }

    private List<Integer> daysOnTrack(Habit habit) throws Exception {
        List<Integer> days = new ArrayList<>();
        for (int day = 0; day < DAYS; day++) {
            candidate.beginDay(day);
            candidate.html("/today");
            candidate.rateCardsGood(3);
            if (day % DAYS_BETWEEN_ROUNDS == 0) {
                habit.follow(day / DAYS_BETWEEN_ROUNDS);
            }
            candidate.spend(Duration.ofMinutes(30)); // so that no card becomes due between two pages
            ShownNumbers.assertAgree(candidate);
            if (candidate.page("/progress").toLowerCase(Locale.ROOT).contains("on track")) {
                days.add(day);
            }
        }
        return days;
    }

    private String pass(String slug) throws Exception {
        return pass(ScriptedCodingRound.start(candidate, slug));
    }

    /// Does everything that earns points, at a believable pace.
    private String pass(ScriptedCodingRound round) throws Exception {
        candidate.spend(Duration.ofMinutes(3));
        round.explain();
        round.type(Duration.ofMinutes(10));
        round.submit();
        return assertYes(round.end());
    }

    private void paste(String slug, Duration waitBeforeSubmit) throws Exception {
        var round = ScriptedCodingRound.start(candidate, slug);
        round.explain();
        candidate.spend(Duration.ofSeconds(40));
        round.paste();
        candidate.spend(waitBeforeSubmit);
        round.submit();
        candidate.spend(Duration.ofMinutes(10));
        assertYes(round.end());
    }

    private static String assertYes(String debrief) {
        assertThat(debrief).contains("it counts as a yes, for the code alone");
        return debrief;
    }

    private ScriptedCodingRound struggle(String slug, Duration time) throws Exception {
        var round = ScriptedCodingRound.start(candidate, slug);
        candidate.spend(time);
        return round;
    }

    private void tellAStoryThatNobodyReads() throws Exception {
        String round = candidate.send("/mocks/single", Map.of("type", "behavioral"));
        String story = "We had a deadline, and the team worked hard. I helped where I could, and we shipped it.";
        candidate.send(round + "/probe", Map.of("item", "0")); // skips the introduction
        candidate.send(round + "/answer", Map.of("item", "0", "text", story, "notes", "yes"));
        candidate.spend(Duration.ofMinutes(30));
        candidate.send(round + "/end", Map.of());
    }
}
