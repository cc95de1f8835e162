package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Wrong and slow programs that Onsite once accepted.
@Tag("long")
class EscapesTest {
    private static final Path FOLDER = Path.of("src/test/resources/onsite/judge/escapes");

    static Judgement judged(String slug, Language language, String name) throws IOException {
        Path file = FOLDER.resolve(slug + "." + name + "." + language.extension() + ".txt");
        return Fixture.judged(slug, language, Files.readString(file));
    }

    @Test
    void aMistakeThatNeedsSevenParticularCardsIsFound() throws IOException {
        Judgement judgement = judged("hand-of-straights", Language.PYTHON, "pops-the-wrong-card");

        assertThat(judgement.verdict()).isEqualTo(Verdict.WRONG_ANSWER);
        assertThat(judgement.failure().orElseThrow().test()).startsWith("tiny");
        assertThat(judgement.failure().orElseThrow().expected()).hasValue("false");
    }

    @Test
    void aParserThatIsQuadraticOnlyInNestedNegationsIsTooSlow() throws IOException {
        Judgement judgement = judged("basic-calculator", Language.JAVA, "scans-for-the-partner");

        assertThat(judgement.verdict()).isEqualTo(Verdict.TIME_LIMIT_EXCEEDED);
        assertThat(judgement.failure().orElseThrow().test()).contains("negations are nested");
    }

    @Test
    void aFeedThatIsWrongOnlyWithManyAuthorsIsFound() throws IOException {
        Judgement judgement = judged("design-twitter", Language.PYTHON, "newest-of-each-author");

        assertThat(judgement.verdict()).isEqualTo(Verdict.WRONG_ANSWER);
    }

    @Test
    void bucketsAreTooSlowWhenWordsShareAPrefix() throws IOException {
        Judgement judgement = judged("word-dictionary", Language.JAVA, "buckets-by-beginning");

        // Whether the known 10,000 calls are enough to stop it depends on the computer.
        assertThat(judgement)
                .satisfiesAnyOf(
                        it -> assertThat(it.verdict()).isEqualTo(Verdict.TIME_LIMIT_EXCEEDED),
                        it -> assertThat(it.followUp().map(Judgement.FollowUp::bruteForce))
                                .contains(true));
    }

    @ParameterizedTest
    @CsvSource({
        "happy-number, GO, stops-at-a-partial-sum",
        "first-missing-positive, PYTHON, filler-is-a-legal-value",
        "maximum-swap, PYTHON, gives-up-at-a-repeat",
        "partition-equal-subset, PYTHON, memo-by-value",
        "same-tree, PYTHON, null-as-minus-ten",
        "valid-anagram, GO, xor-and-squares",
        "valid-anagram, JAVA, sum-and-product",
        "valid-anagram, JAVA, counts-in-base-29"
    })
    void aMistakeThatRandomInputsMissIsFound(String slug, Language language, String name) throws IOException {
        assertThat(judged(slug, language, name).verdict()).isEqualTo(Verdict.WRONG_ANSWER);
    }

    @Test
    void visitingEveryMatchIsTooSlowOnNearlyEqualValues() throws IOException {
        Judgement judgement = judged("4sum", Language.PYTHON, "pairs-of-pairs");

        assertThat(judgement.verdict()).isEqualTo(Verdict.TIME_LIMIT_EXCEEDED);
        assertThat(judgement.failure().orElseThrow().test()).contains("nearly all values are equal");
    }

    @Test
    void scanningAheadIsTooSlowWhenTwoValuesAlternate() throws IOException {
        Judgement judgement = judged("next-warmer", Language.JAVA, "reuses-an-equal-neighbor");

        assertThat(judgement.verdict()).isEqualTo(Verdict.TIME_LIMIT_EXCEEDED);
    }
}
