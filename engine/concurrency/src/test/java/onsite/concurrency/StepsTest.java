package onsite.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import onsite.catalog.Diagnostics;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class StepsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    worker-pool    | JAVA   | broken/error-ends-worker.java   | Thread 1 dies of an uncaught StackOverflowError
                    worker-pool    | JAVA   | broken/interrupts-workers.java  | The test interrupts Thread 1
                    money-transfer | JAVA   | broken/other-locks.java         | waits for lock#2, which T2 holds
                    token-bucket   | JAVA   | broken/check-then-act.java      | T1 unlocks
                    token-bucket   | PYTHON | python/broken/check-then-act.py | : unlocks
                    fizz-buzz      | PYTHON | python/broken/zero-as-stop.py   | writes n: 0
                    call-with-deadline | GO | go/broken/cancels-too-early.go  | cancels the context
                    """)
    void theStepsShowTheCause(String slug, Language language, String file, String step) throws Exception {
        Path folder = Fixture.katas().resolve(slug);
        Kata kata = KataReader.read(folder, new Diagnostics())
                .flatMap(each -> each.in(language))
                .orElseThrow();
        var files = Map.of(kata.file(), Files.readString(folder.resolve(file)));

        assertThat(KataJudge.judge(Fixture.place(), kata, files, JudgingListener.NONE))
                .isInstanceOfSatisfying(
                        KataResult.Failed.class,
                        failed -> assertThat(Interleaving.of(failed).text()).contains(step));
    }
}
