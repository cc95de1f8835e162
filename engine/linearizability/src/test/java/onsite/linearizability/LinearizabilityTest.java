package onsite.linearizability;

import static onsite.linearizability.Script.history;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinearizabilityTest {
    private static final SearchBudget BUDGET = SearchBudget.states(100_000);

    private static LinearizabilityResult check(String model, SearchBudget budget, String... lines) {
        return Linearizability.check(
                history(lines), Objects.requireNonNull(SequentialModel.byName().get(model)), budget);
    }

    /// Separates events with semicolons.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '#',
            value = {
                "register | 1 read = null",
                "register | 1 write 1; 2 read = 1; 1 ok; 2 read = 1",
                "register | 1 write 1; 2 read = null; 2 read = 1; 1 ok",
                "register | 1 write 1; 1 info; 2 read = null; 2 read = 1",
                "register | 1 write 1; 2 write 2; 2 ok; 3 read = 2; 3 read = 1",
                "register | 1 write x 1 = ; 1 write y 2 = ; 2 read x null = 1",
                "cas-register | 1 write 1 = ; 2 cas [1,2] = true; 1 read = 2",
                "cas-register | 1 write 1 = ; 2 cas [2,3] = false; 1 read = 1",
                "cas-register | 1 write 1 = ; 2 cas [1,2]; 2 fail; 1 read = 1",
                "cas-register | 1 write 1 = ; 2 cas [1,2]; 2 info; 1 read = 1; 1 read = 2",
                "kv | 1 get x null = null; 1 get x null = ",
                "kv | 1 put x a = ; 1 append x b = ; 2 get x null = ab; 2 get y null = null",
                "kv | 1 append x a; 2 append x b; 1 ok; 2 ok; 2 get x null = ba",
                "queue | 1 enqueue 1 = ; 1 enqueue 2 = ; 2 dequeue = 1; 2 dequeue = 2; 2 dequeue =",
                "queue | 1 enqueue 1; 2 enqueue 2; 1 ok; 2 ok; 1 dequeue = 2; 1 dequeue = 1",
                "queue | 1 enqueue 1 = ; 1 enqueue 2 = ; 3 dequeue; 2 dequeue = 2",
                "queue | 1 enqueue 1 = ; 1 enqueue 1 = ; 2 dequeue = 1; 2 dequeue = 1",
                "set | 1 add 5 = 5; 2 contains 5 = true; 1 add 5 = false; 1 read = [5]",
                "set | 1 add 5; 2 read = []; 2 read = [5]; 1 ok; 1 remove 5 = true; 2 read = []",
                "counter | 1 add 5 = 5; 1 increment = 6; 2 decrement = 5; 2 read = 5",
                "counter | 1 increment; 2 increment; 1 = 2; 2 = 1; 2 read = 2",
            })
    void acceptsWhatCouldHaveHappened(String model, String events) {
        assertThat(check(model, BUDGET, events.split("; ?"))).isEqualTo(new LinearizabilityResult.Linearizable());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '#',
            value = {
                "register | 2 read = 7; 1 write 7 = | Client 2 read 7, but nobody had written 7.",
                "register | 1 write 1 = ; 1 write 2 = ; 2 read = 1 | Client 2 read 1 after client 1"
                        + " had written 2, and nobody had written 1 again.",
                "register | 1 write 1; 2 read = 1; 3 read = null; 1 ok | Client 3 read null after"
                        + " client 2 had read 1, and nobody had written null.",
                "register | 1 write x 1 = ; 1 read x null = null | Client 1 read x = null after it"
                        + " had written x = 1, and nobody had written x = null.",
                "cas-register | 1 write 1 = ; 2 cas [1,2] = true; 3 cas [1,3] = true | Client 3"
                        + " changed the value from 1 to 3 after client 2 had changed the value from 1"
                        + " to 2, and nobody had written 1 again.",
                "cas-register | 1 write 1 = ; 2 cas [1,2] = false | No order of these operations"
                        + " explains why client 2 couldn't change the value from 1 to 2.",
                "kv | 1 put x a = ; 2 get x null = | Client 2 read x = null after client 1 had written"
                        + " x = \"a\", and nobody had written x = null.",
                "kv | 1 append x a = ; 1 append x b = ; 2 get x null = ba | No order of these"
                        + " operations explains why client 2 read x = \"ba\".",
                "queue | 1 dequeue = 7 | Client 1 dequeued 7, but nobody had enqueued it.",
                "queue | 1 enqueue 1 = ; 1 enqueue 2 = ; 2 dequeue = 2 | Client 2 dequeued 2, but 1"
                        + " was ahead of it in the queue.",
                "queue | 1 enqueue 1 = ; 2 dequeue = 1; 3 dequeue = 1 | Client 3 dequeued 1, and so"
                        + " did client 2, but it was enqueued only once.",
                "queue | 1 enqueue 1 = ; 2 dequeue = | Client 2 found the queue empty, but 1 was in it"
                        + " the whole time.",
                "set | 1 add 5 = ; 2 contains 5 = false | Client 2 didn't find 5 after client 1 had"
                        + " added 5, and nobody had removed 5.",
                "set | 1 add 5 = ; 1 add 6 = ; 2 read = [6] | Client 2 didn't find 5 after client 1"
                        + " had added 5, and nobody had removed 5.",
                "set | 1 add 5; 2 add 6; 3 read = [5]; 4 read = [6]; 1 ok; 2 ok | Client 4 didn't find"
                        + " 5 after client 3 had found 5, and nobody had removed 5.",
                "counter | 1 increment = ; 2 increment = ; 3 read = 1 | Client 3 read 1, but the"
                        + " counter was 2 by then.",
                "counter | 1 increment = 1; 2 increment; 3 read = 3 | Client 3 read 3, but the counter"
                        + " was at most 2 by then.",
                "counter | 1 increment; 2 read = 1; 2 read = 0; 1 ok | No order of these operations"
                        + " explains why client 2 read 0.",
            })
    void saysWhatCouldNotHaveHappened(String model, String events, String reason) {
        assertThat(check(model, BUDGET, events.split("; ?")))
                .isInstanceOfSatisfying(
                        LinearizabilityResult.Violation.class,
                        violation -> assertThat(violation.reason()).isEqualTo(reason));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "register | write 1, write 2, write 3 | read = 3",
                "cas-register | write 1, write 2, write 3 | cas [3,4] = true",
                "kv | append x a, append x b, append x c | get x null = cba",
                "queue | enqueue 1, enqueue 1, enqueue 2 | dequeue = 2",
                "set | add 1, add 2, add 3 | read = [1,2,3]",
                "counter | add 2, add 4, add 8 | read = 7",
            })
    void neverGuesses(String model, String changes, String last) {
        String[] starts = changes.split(", ");
        String[] lines = new String[starts.length + 1];
        for (int i = 0; i < starts.length; i++) {
            lines[i] = i + " " + starts[i];
        }
        lines[starts.length] = "9 " + last;
        assertThat(check(model, SearchBudget.states(0), lines)).isEqualTo(new LinearizabilityResult.Undecided());
    }

    @Test
    void givesUpWhenTheTimeIsUp() {
        String[] lines = new String[21];
        for (int i = 0; i < 20; i++) {
            lines[i] = i + " add " + 2 * (i * i + 1);
        }
        lines[20] = "20 read = 101";
        assertThat(check("counter", new SearchBudget(Integer.MAX_VALUE, () -> true), lines))
                .isEqualTo(new LinearizabilityResult.Undecided());
    }

    @Test
    void showsOnlyWhatMatters() {
        LinearizabilityResult result = check(
                "register",
                BUDGET,
                "1 write 7 =",
                "1 write 1 =",
                "3 write 9",
                "1 write 2 =",
                "2 read = 2",
                "4 write 5",
                "2 read = 1",
                "4 ok",
                "1 write 3 =");
        assertThat(result)
                .isInstanceOfSatisfying(
                        LinearizabilityResult.Violation.class,
                        violation -> assertThat(violation.proof())
                                .extracting(Operation::toString)
                                .isEqualTo(List.of("read → 2", "read → 1")));
    }

    @Test
    void findsTheOperationsThatMatterAmongThousands() {
        var recorder = new HistoryRecorder();
        for (int i = 0; i < 3000; i++) {
            recorder.invoke(1, "write", i);
            recorder.invoke(2, "read", null);
            recorder.ok(1, null);
            recorder.ok(2, i == 2000 ? i - 1 : i);
            recorder.invoke(3, "read", null);
            recorder.ok(3, i == 1000 ? i - 1 : i);
        }
        assertThat(Linearizability.check(recorder.history(), new RegisterModel(false), BUDGET))
                .isInstanceOfSatisfying(
                        LinearizabilityResult.Violation.class,
                        violation -> assertThat(violation.proof())
                                .extracting(Operation::toString)
                                .containsExactly("write 1000", "read → 1000", "read → 999"));
    }

    @Test
    void aClientDoesOneThingAtATime() {
        assertThatThrownBy(() -> history("1 read", "1 write 1"))
                .hasMessage("Process 1 can't start a write, because its read hasn't ended");
        assertThatThrownBy(() -> history("1 ok"))
                .hasMessage("Process 1 can't end an operation, because it hasn't started one");
    }
}
