package onsite.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.Map;
import java.util.Objects;
import onsite.concurrency.KataResult.Failed;
import onsite.concurrency.KataResult.Passed;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goroutines that never end: some are leaked, and others wait for more work.
@Tag("slow")
class GoLeaksTest {
    /// A goroutine that the first call starts, and that waits for more work after the last one.
    private static final String IDLE = """
            type HitCounter struct {
                mu   sync.Mutex
                work WORK
                hits int
            }

            func NewHitCounter() *HitCounter { return &HitCounter{} }

            func (c *HitCounter) do(f func()) {
                c.mu.Lock()
                if c.work == nil {
                    work := make(chan func())
                    go func() {
                        for f := range work {
                            f()
                        }
                    }()
                    c.work = KEPT
                }
                c.mu.Unlock()
                done := make(chan bool)
                next := func() { f(); close(done) }
                SEND
                <-done
            }

            func (c *HitCounter) Hit() { c.do(func() { c.hits++ }) }

            func (c *HitCounter) Total() (total int) {
                c.do(func() { total = c.hits })
                return
            }
            """;

    @Tag("long")
    @Test
    void acceptsGoroutineThatWaitsOnAField() throws Exception {
        acceptsGoroutineThatWaitsForMoreWork("chan func()", "work", "c.work <- next");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "map[int]chan func() | map[int]chan func(){1: work} | c.work[1] <- next",
                "func(func()) | func(f func()) { work <- f } | c.work(next)",
            })
    void acceptsGoroutineThatWaitsForMoreWork(String work, String kept, String send) throws Exception {
        String source = IDLE.replace("WORK", work).replace("KEPT", kept).replace("SEND", send);

        assertThat(judge("hit-counter", source)).isInstanceOf(Passed.class);
    }

    @Tag("long")
    @Test
    void reportsGoroutineThatNobodyReceivesFrom() throws Exception {
        String source =
                Files.readString(Fixture.content().resolve("threads/call-with-deadline/go/broken/leaks-late-task.go"));

        assertThat(judge("call-with-deadline", source))
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.name()).isEqualTo("Goroutine leak"));
    }

    private static KataResult judge(String slug, String source) throws Exception {
        Kata original = Objects.requireNonNull(
                KataCatalog.read(Fixture.content()).katas().get(new Slug(slug)));
        Kata kata = original.in(Language.GO).orElseThrow();
        return KataJudge.judge(Fixture.place(), kata, Map.of(kata.file(), source), JudgingListener.NONE);
    }
}
