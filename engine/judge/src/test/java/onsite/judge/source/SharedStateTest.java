package onsite.judge.source;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedStateTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    false | from typing import List~MOD = 10**9 + 7~class S:~  def f(self, a: List[int], k=0) -> List[int]:~    seen = {}
                    false | class S(object):~  def f(self):~    @cache~    def g(i): return i~    return g(1)
                    true  | seen = {}~class S:~  def f(self): return seen
                    true  | class S:~  def f(self): return 1~  memo = dict()
                    true  | class S:~  @cache~  def f(self): return 1
                    true  | class S:~  def f(self, a,~      memo={}): return 1
                    true  | n = 0~def f():~  global n
                    true  | class S:~  n = 0~  def f(self): S.n += 1
                    """)
    void findsWhatOutlivesACall(boolean isPossible, String code) {
        var submission = Submission.of(new Slug("a"), Language.PYTHON, code.replace('~', '\n'));

        assertThat(SharedState.isPossibleIn(SourceText.of(submission))).isEqualTo(isPossible);
    }
}
