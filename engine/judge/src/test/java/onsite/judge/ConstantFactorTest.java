package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Limits reject the wrong complexity, and not a constant factor.
@Tag("slow")
class ConstantFactorTest {

    @Test
    void memoizedRecursionWithTheRightGrowthIsAccepted() {
        Judgement judgement = Fixture.judged("longest-common-subsequence", Language.PYTHON, """
                        from functools import cache


                        class Solution:
                            def longest_common(self, a, b):
                                @cache
                                def best(i, j):
                                    if i == len(a) or j == len(b):
                                        return 0
                                    if a[i] == b[j]:
                                        return 1 + best(i + 1, j + 1)
                                    return max(best(i + 1, j), best(i, j + 1))

                                return best(0, 0)
                        """);

        assertThat(judgement.failure()).isEmpty();
        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
        // The processor's caches decide whether the exponent is 2.05 or 2.4, and from 2.4 on, "unclear" is right.
        Judgement.MeasuredComplexity complexity = judgement.complexity().orElseThrow();
        assertThat(complexity.points()).hasSizeGreaterThan(1);
        assertThat(complexity.measured()).isIn(Optional.of(ComplexityClass.QUADRATIC), Optional.empty());
    }

    /// The same curve without the noise: a bit-parallel solution takes almost no time, and then uses up the rest.
    @Test
    void aCurveThatBendsLikeMemoizedRecursionIsQuadratic() {
        Judgement judgement = Fixture.judged("longest-common-subsequence", Language.PYTHON, """
                        import time


                        class Solution:
                            def longest_common(self, a, b):
                                end = time.thread_time() + 1e-7 * (len(a) * len(b)) ** 1.1
                                places = {}
                                for i, letter in enumerate(a):
                                    places[letter] = places.get(letter, 0) | 1 << i
                                row = 0
                                for letter in b:
                                    both = places.get(letter, 0) | row
                                    row = both & ((both - (row << 1 | 1)) ^ both)
                                while time.thread_time() < end:
                                    pass
                                return row.bit_count()
                        """);

        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
        assertThat(judgement.complexity().orElseThrow().measured()).contains(ComplexityClass.QUADRATIC);
    }

    @Test
    void oneMoreLoopIsTooSlow() {
        Judgement judgement = Fixture.judged("longest-common-subsequence", Language.PYTHON, """
                        class Solution:
                            def longest_common(self, a, b):
                                best = [[0] * (len(b) + 1) for _ in range(len(a) + 1)]
                                for i in range(1, len(a) + 1):
                                    for j in range(1, len(b) + 1):
                                        best[i][j] = best[i - 1][j]
                                        for k in range(1, j + 1):
                                            if a[i - 1] == b[k - 1]:
                                                best[i][j] = max(best[i][j], best[i - 1][k - 1] + 1)
                                return best[-1][-1]
                        """);

        assertThat(judgement.verdict()).isEqualTo(Verdict.TIME_LIMIT_EXCEEDED);
    }

    @ParameterizedTest
    @CsvSource({"0,5000", "100000,5000", "400000,8000", "900000,10000"})
    void theRightGrowthMayTakeTwentyTimesTheReferenceBetweenFloorAndCeiling(long referenceMicros, long mostMillis) {
        assertThat(TimeoutRecheck.most(Limits.DEFAULT, referenceMicros)).isEqualTo(Duration.ofMillis(mostMillis));
    }

    @Tag("long")
    @Test
    void aLargeEdgeCaseMayTakeSixTimesAsLongAsTheReference() {
        String slug = "koko-eating-bananas";
        String source = """
                import time
                class Solution:
                    def minimum_rate(self, backlogs, hours):
                        if len(backlogs) == 10_000 and min(backlogs) == 1_000_000_000:
                            end = time.process_time() + %d / 1e6
                            while time.process_time() < end:
                                pass
                        low, high = 1, max(backlogs)
                        while low < high:
                            rate = (low + high) // 2
                            if sum([-(-backlog // rate) for backlog in backlogs]) <= hours:
                                high = rate
                            else:
                                low = rate + 1
                        return low
                """;
        long slowest = Fixture.judged(slug, Language.PYTHON, source.formatted(0)).cases().stream()
                .mapToLong(Judgement.CaseResult::cpuMicros)
                .max()
                .orElseThrow();

        long overTheUsualLimit = Math.max(6 * slowest, 1_200_000);
        Judgement judgement = Fixture.judged(slug, Language.PYTHON, source.formatted(overTheUsualLimit));

        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
    }
}
