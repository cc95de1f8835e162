package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A LeetCode number belongs to one problem, which accepts the solutions of that task unchanged.
class LeetCodeNumbersTest {
    private static final Path FOLDER = Path.of("src/test/resources/onsite/judge/numbered");

    @Test
    void noTwoProblemsHaveTheSameNumber() {
        assertThat(Fixture.problems().stream().flatMap(problem -> problem.aliases().stream()))
                .filteredOn(alias -> alias.startsWith("LeetCode "))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    @Tag("long")
    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "191, bit-count.int-parameter.java, true",
        "70, climbing-stairs.no-modulus.py, true",
        "518, coin-ways.adapter-only-for-python.java, true",
        "150, evaluate-postfix.gods-arraystack.go, false",
        "128, longest-consecutive.library-sort.py, true",
        "300, longest-increasing-subsequence.quadratic-table.java, true",
        "56, merge-intervals.never-empty.py, true",
        "88, merge-sorted-arrays.slice-copy-is-extra-memory.py, true",
        "51, n-queens.leetcode-51-signature.py, false",
        "46, permutations.leetcode-46-name-permute.py, false",
        "15, three-sum.sum-fits-in-int.java, true",
        "208, trie.leetcode-208-has-no-delete.py, false",
        "20, valid-brackets.brackets-only.py, true",
    })
    void aSolutionIsAcceptedUnderItsNumber(int number, String file, boolean getsFollowUp) throws Exception {
        List<Problem> problems = Fixture.problems().stream()
                .filter(problem -> problem.aliases().contains("LeetCode " + number))
                .toList();
        assertThat(problems).hasSize(1);
        Problem problem = problems.getFirst();
        Language language = Stream.of(Language.values())
                .filter(each -> file.endsWith("." + each.extension()))
                .findFirst()
                .orElseThrow();
        Fixture.assumeInstalled(language);
        String source = Files.readString(FOLDER.resolve(file + ".txt"));

        Judgement judgement = Fixture.judge().verdict(problem, Submission.of(problem.slug(), language, source));

        assertThat(judgement.verdict()).as("%s", judgement.failure()).isEqualTo(Verdict.ACCEPTED);
        assertThat(judgement.followUp().isPresent())
                .as("%s", judgement.followUp())
                .isEqualTo(getsFollowUp);
    }
}
