package onsite.judge.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.ComplexityClaim.Outcome;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import org.junit.jupiter.api.Test;

class LogFactorDetectorTest {
    private static final String SORTS = """
            class Solution:
                def contains_duplicate(self, invoices):
                    invoices.sort()
                    return any(a == b for a, b in zip(invoices, invoices[1:]))
            """;
    private static final String HASHES = """
            class Solution {
                boolean containsDuplicate(int[] invoices) {
                    Set<Integer> seen = new HashSet<>(); // no sort needed
                    for (int invoice : invoices) {
                        if (!seen.add(invoice)) return true;
                    }
                    return false;
                }
            }
            """;
    private static final String SORTS_FEW = """
            func fewestCoins(coins []int, amount int) int {
                sort.Ints(coins)
                best := make([]int, amount+1)
                return best[amount]
            }
            """;

    private static MeasuredComplexity settled(Language language, String source, ComplexityClass stated, boolean grows) {
        ComplexityClass twin = stated == ComplexityClass.LINEAR ? ComplexityClass.LINEARITHMIC : ComplexityClass.LINEAR;
        var measured = new MeasuredComplexity(ComplexityClass.LINEAR, Optional.of(ComplexityClass.LINEAR), 1, List.of())
                .withStatement(Optional.of(new ComplexityClaim(stated, Outcome.CONFIRMED, List.of(twin))));
        return LogFactorDetector.settled(
                measured, Submission.of(new Slug("any"), language, source), place -> place == 0 && grows);
    }

    private static ComplexityClaim statement(Language language, String source, ComplexityClass stated, boolean grows) {
        return settled(language, source, stated, grows).statement().orElseThrow();
    }

    @Test
    void sortingIsNotLinear() {
        ComplexityClaim wrong = statement(Language.PYTHON, SORTS, ComplexityClass.LINEAR, true);

        assertThat(wrong.outcome()).isEqualTo(Outcome.REFUTED);
        assertThat(wrong.others()).containsExactly(ComplexityClass.LINEARITHMIC);
        assertThat(settled(Language.PYTHON, SORTS, ComplexityClass.LINEAR, true).measured())
                .contains(ComplexityClass.LINEARITHMIC);
        assertThat(statement(Language.PYTHON, SORTS, ComplexityClass.LINEARITHMIC, true)
                        .outcome())
                .isEqualTo(Outcome.CONFIRMED);
    }

    @Test
    void aHashMapAddsNoLogarithm() {
        ComplexityClaim wrong = statement(Language.JAVA, HASHES, ComplexityClass.LINEARITHMIC, true);

        assertThat(wrong.outcome()).isEqualTo(Outcome.REFUTED);
        assertThat(wrong.others()).containsExactly(ComplexityClass.LINEAR);
        assertThat(statement(Language.JAVA, HASHES, ComplexityClass.LINEAR, true)
                        .outcome())
                .isEqualTo(Outcome.CONFIRMED);
    }

    @Test
    void whoSortsEachWordIsNotAccused() {
        String sortsWords = """
                class Solution {
                    List<List<String>> groupAnagrams(String[] words) {
                        Map<String, List<String>> groups = new HashMap<>();
                        for (String word : words) {
                            groups.computeIfAbsent(sorted(word), unused -> new ArrayList<>()).add(word);
                        }
                        return new ArrayList<>(groups.values());
                    }
                    String sorted(String word) {
                        char[] letters = word.toCharArray();
                        Arrays.sort(letters);
                        return new String(letters);
                    }
                }
                """;

        assertThat(settled(Language.JAVA, sortsWords, ComplexityClass.LINEAR, true)
                        .measured())
                .contains(ComplexityClass.LINEAR);
    }

    @Test
    void whoSortsWhatStaysShortIsNotAccused() {
        assertThat(statement(Language.GO, SORTS_FEW, ComplexityClass.LINEAR, false)
                        .outcome())
                .isEqualTo(Outcome.NOT_CLEAR);
        assertThat(settled(Language.GO, SORTS_FEW, ComplexityClass.LINEAR, false)
                        .measured())
                .contains(ComplexityClass.LINEAR);
    }
}
