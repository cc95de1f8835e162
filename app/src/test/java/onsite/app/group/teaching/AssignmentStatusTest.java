package onsite.app.group.teaching;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import onsite.app.group.teaching.AssignmentProgressQueries.Run;
import onsite.app.group.teaching.AssignmentProgressQueries.Work;
import onsite.app.group.teaching.AssignmentStatus.State;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs are written as `minute:verdict`. Lower case is a run on the samples, and `?` has no
/// verdict.
class AssignmentStatusTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
                    no runs                             | ''                              | NOTHING | ''
                    passing the samples solves nothing  | 0:ac                            | WORKING | ''
                    two failures                        | 0:WA 1:WA                       | WORKING | ''
                    three failures, the last one counts | 0:WA 1:RTE 2:TLE                | STUCK   | Time Limit Exceeded
                    three failures on three days        | 0:WA 1500:WA 3000:WA            | STUCK   | Wrong Answer
                    typos                               | 0:CE 1:CE 2:CE 3:WA 4:WA        | WORKING | ''
                    a typo doesn't hide the mistake     | 0:WA 1:WA 2:WA 3:CE             | STUCK   | Wrong Answer
                    our own errors                      | 0:JE 10:JE 20:JE 30:JE 31:WA    | WORKING | ''
                    verdicts that haven't come          | 0:WA 10:? 20:? 30:?             | WORKING | ''
                    passing the samples doesn't help    | 0:WA 1:WA 2:WA 3:ac             | STUCK   | Wrong Answer
                    many quick runs on the samples      | 0:wa 1:wa 2:wa 3:wa 4:wa        | WORKING | ''
                    29 minutes of failing samples       | 0:wa 15:wa 29:wa                | WORKING | ''
                    30 minutes of failing samples       | 0:wa 15:wa 30:rte               | STUCK   | Run-Time Error
                    30 minutes without compiling        | 0:ce 10:CE 20:ce 30:ce          | STUCK   | Compile Error
                    a break is no work                  | 0:wa 16:wa 32:wa 600:wa         | WORKING | ''
                    work before and after a break       | 0:wa 15:wa 600:wa 615:wa        | STUCK   | Wrong Answer
                    past the samples at last            | 0:wa 15:wa 30:wa 31:ac          | WORKING | ''
                    one typo after a long time          | 0:ac 15:ac 30:ac 31:ce          | WORKING | ''
                    """)
    void stuckMeansWhatThePageSays(String name, String runs, State state, String verdict) {
        AssignmentStatus standing = AssignmentStatus.unsolved(runs(runs));
        assertThat(standing.state()).isEqualTo(state);
        assertThat(standing.verdict()).isEqualTo(verdict);
    }

    private static List<Run> runs(String text) {
        return Stream.of(text.split(" +"))
                .filter(word -> !word.isEmpty())
                .map(word -> {
                    int colon = word.indexOf(':');
                    Instant at = Instant.ofEpochSecond(60 * Long.parseLong(word.substring(0, colon)));
                    String code = word.substring(colon + 1);
                    String upper = code.toUpperCase(Locale.ROOT);
                    Optional<Verdict> verdict = Verdict.ofCode(upper);
                    return new Run(
                            SubmissionId.next(at, new Random(1)),
                            new Work(PersonId.LOCAL, ExerciseId.of("two-sum")),
                            verdict,
                            code.equals(upper),
                            at);
                })
                .toList();
    }
}
