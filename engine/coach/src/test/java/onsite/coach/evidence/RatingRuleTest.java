package onsite.coach.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import onsite.coach.memory.Rating;
import onsite.exercise.Difficulty;
import org.junit.jupiter.api.Test;

class RatingRuleTest {
    private static final Duration MEDIUM = ExpectedTime.of(Difficulty.MEDIUM);

    private static AttemptEvidence solved(int submissions, int hints, long minutes) {
        return new AttemptEvidence(
                true,
                submissions,
                hints,
                false,
                Optional.of(Duration.ofMinutes(minutes)),
                MEDIUM,
                Optional.empty(),
                false);
    }

    private static RatedAttempt rated(AttemptEvidence evidence) {
        return RatingRule.rate(evidence);
    }

    @Test
    void theReasonNamesTheHelpThatWasUsed() {
        var random = new SplittableRandom(5);
        for (int i = 0; i < 1_000; i++) {
            var evidence = new AttemptEvidence(
                    true,
                    random.nextInt(1, 5),
                    random.nextInt(5),
                    random.nextInt(4) == 0,
                    Optional.of(Duration.ofMinutes(random.nextInt(60))),
                    Duration.ofMinutes(20),
                    Optional.of(random.nextBoolean()),
                    random.nextBoolean());
            HelpUsed hints = evidence.hints() > 0 ? HelpUsed.HINTS : HelpUsed.NONE;

            assertThat(RatingRule.help(RatingRule.rate(evidence).reason()))
                    .isEqualTo(evidence.editorialOpened() ? HelpUsed.EDITORIAL : hints);
        }
    }

    @Test
    void solvedInTimeWithoutHelpIsGood() {
        RatedAttempt attempt = rated(solved(2, 0, 30));

        assertThat(attempt.rating()).isEqualTo(Rating.GOOD);
        assertThat(attempt.reason()).isEqualTo("Good: you solved it without hints in 30 minutes (expected: 35).");
    }

    @Test
    void solvedAtOnceInHalfTheTimeIsEasy() {
        assertThat(rated(solved(1, 0, 17)).rating()).isEqualTo(Rating.EASY);
        assertThat(rated(solved(1, 0, 18)).rating()).isEqualTo(Rating.GOOD);
        assertThat(rated(solved(2, 0, 10)).rating()).isEqualTo(Rating.GOOD);
    }

    @Test
    void everyTroubleMakesItHardAndIsNamed() {
        var troubled = new AttemptEvidence(
                true, 5, 1, false, Optional.of(Duration.ofMinutes(80)), MEDIUM, Optional.of(false), false);

        RatedAttempt attempt = rated(troubled);

        assertThat(attempt.rating()).isEqualTo(Rating.HARD);
        assertThat(attempt.reason())
                .isEqualTo("Hard: you needed 1 hint, 5 submissions and 80 minutes (expected: 35), and you"
                        + " stated the wrong complexity.");
        assertThat(rated(solved(1, 1, 10)).rating()).isEqualTo(Rating.HARD);
        assertThat(rated(solved(3, 0, 20)).rating()).isEqualTo(Rating.HARD);
        assertThat(rated(solved(1, 0, 53)).rating()).isEqualTo(Rating.HARD);
    }

    @Test
    void bruteForceIsHardHoweverQuick() {
        var quick = new AttemptEvidence(
                true, 1, 0, false, Optional.of(Duration.ofMinutes(5)), MEDIUM, Optional.empty(), true);

        assertThat(rated(quick))
                .isEqualTo(new RatedAttempt(Rating.HARD, "Hard: your code is too slow for larger inputs."));
    }

    @Test
    void aWrongComplexityIsHardHoweverQuick() {
        var quick = new AttemptEvidence(
                true, 1, 0, false, Optional.of(Duration.ofMinutes(5)), MEDIUM, Optional.of(false), false);

        assertThat(rated(quick).rating()).isEqualTo(Rating.HARD);
    }

    @Test
    void unsolvedOrReadOffIsAgain() {
        var unsolved = new AttemptEvidence(false, 4, 0, false, Optional.empty(), MEDIUM, Optional.of(true), false);
        var readOff = new AttemptEvidence(true, 1, 0, true, Optional.empty(), MEDIUM, Optional.of(true), false);

        assertThat(rated(unsolved).rating()).isEqualTo(Rating.AGAIN);
        assertThat(rated(unsolved).reason()).isEqualTo("Again: you haven't solved it after 4 submissions.");
        assertThat(rated(readOff).rating()).isEqualTo(Rating.AGAIN);
        assertThat(rated(solved(1, 3, 10)).rating()).isEqualTo(Rating.AGAIN);
    }

    @Test
    void withoutAClockNothingIsEasy() {
        var untimed = new AttemptEvidence(true, 1, 0, false, Optional.empty(), MEDIUM, Optional.of(true), false);

        assertThat(rated(untimed).rating()).isEqualTo(Rating.GOOD);
        assertThat(rated(untimed).reason()).isEqualTo("Good: you solved it without hints.");
    }
}
