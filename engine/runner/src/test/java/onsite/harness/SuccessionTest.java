package onsite.harness;

import static onsite.harness.JavaSession.function;
import static onsite.harness.JavaSession.succession;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/// One program after another in the same session.
class SuccessionTest {
    private static final String COUNTS = "class Solution { static int n; int f() { return n += STEP; } }";

    @Test
    void anotherProgramAnswersFromThereOnAndMeetsNoStateOfTheFirst() throws IOException {
        assertThat(function(
                        "f() -> int",
                        COUNTS.replace("STEP", "1"),
                        "[]",
                        "[]",
                        succession(COUNTS.replace("STEP", "10")),
                        "[]",
                        "[]"))
                .containsExactly("ok 1", "ok 2", "ok 10", "ok 20");
    }

    @Test
    void whatWasThrownIsForgotten() throws IOException {
        assertThat(function(
                        "f() -> int",
                        "class Solution { int f() { return 1 / (int) 0L; } }",
                        "[]",
                        succession("class Solution { int f() { return 4; } }"),
                        "[]"))
                .last()
                .isEqualTo("ok 4");
    }

    @Test
    void noProgramFollowsOneThatLeavesAThread() throws IOException {
        String leaves = """
                class Solution {
                    static final Object LOCK = new Object();
                    int f() {
                        var thread = new Thread(() -> {
                            synchronized (LOCK) {
                                try {
                                    LOCK.wait();
                                } catch (InterruptedException e) {
                                    // over
                                }
                            }
                        });
                        thread.setDaemon(true);
                        thread.start();
                        return 1;
                    }
                }
                """;
        assertThat(function("f() -> int", leaves, "[]", succession("class Solution { int f() { return 4; } }"), "[]"))
                .containsExactly("ok 1");
    }
}
