package onsite.concurrency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import onsite.concurrency.KataResult.Failed;
import onsite.concurrency.KataResult.Passed;
import onsite.concurrency.KataResult.Rejected;
import onsite.concurrency.KataResult.Undecided;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The katas in Go, and submissions that no kata has among them. [VersionsCheck] explains the
/// properties.
@Tag("long")
class GoKatasTest {
    private static final VersionsCheck VERSIONS = new VersionsCheck();
    private static final List<Kata> ALL = KataCatalog.read(Fixture.content()).katas().values().stream()
            .flatMap(kata -> kata.in(Language.GO).stream())
            .toList();

    static List<Kata> katas() {
        return ALL.stream()
                .filter(kata -> VersionsCheck.includes(kata.slug().text()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("katas")
    void correctVersionsPassAndBrokenOnesFail(Kata kata) throws Exception {
        VERSIONS.check(kata, KataCatalog.folder(Fixture.content(), kata).resolve(Language.GO.id()), ALL.indexOf(kata));
    }

    @AfterAll
    static void printTable() {
        VERSIONS.printTable();
    }

    private static KataResult judge(String slug, String source) throws Exception {
        Kata kata = ALL.stream()
                .filter(each -> each.slug().text().equals(slug))
                .findFirst()
                .orElseThrow();
        return KataJudge.judge(Fixture.place(), kata, Map.of(kata.file(), source), JudgingListener.NONE);
    }

    /// Without a package and imports, as people paste it.
    private static final String COUNTER = """
            type HitCounter struct {
                mu   sync.Mutex
                busy atomic.Bool
                hits int
            }

            func NewHitCounter() *HitCounter { return &HitCounter{} }

            func (c *HitCounter) Total() int {
                c.mu.Lock()
                defer c.mu.Unlock()
                return c.hits
            }

            func (c *HitCounter) Hit() {
            """;

    /// Each of these waits in a way that a scheduler could mistake for a deadlock or endless loop.
    @ParameterizedTest
    @ValueSource(
            strings = {
                """
                for !c.mu.TryLock() {
                }
                c.hits++
                c.mu.Unlock()
                """,
                """
                for !c.busy.CompareAndSwap(false, true) {
                    time.Sleep(time.Millisecond)
                }
                c.mu.Lock()
                c.hits++
                c.mu.Unlock()
                c.busy.Store(false)
                """,
                """
                var group sync.WaitGroup
                group.Add(1)
                go func() {
                    defer group.Done()
                    c.mu.Lock()
                    defer c.mu.Unlock()
                    c.hits += 1
                }()
                group.Wait()
                """,
                """
                ctx, cancel := context.WithTimeout(context.Background(), time.Second)
                defer cancel()
                ticker := time.NewTicker(time.Millisecond)
                defer ticker.Stop()
                for {
                    select {
                    case <-ticker.C:
                        if c.mu.TryLock() {
                            c.hits++
                            c.mu.Unlock()
                            return
                        }
                    case <-ctx.Done():
                        panic(ctx.Err())
                    }
                }
                """,
            })
    void acceptsUnusualWaysToWait(String body) throws Exception {
        assertThat(judge("hit-counter", COUNTER + body + "}\n"))
                .isInstanceOfSatisfying(
                        Passed.class, passed -> assertThat(passed.orders()).isPositive());
    }

    @Test
    void showsLineByLineHowAnUpdateGetsLost() throws Exception {
        assertThat(KataResultFormatter.of(judge("hit-counter", COUNTER + "c.hits++\n}\n")))
                .contains("Lost update. counter.Total() returns 1 instead of 2.")
                .containsSubsequence(
                        "T1   line 16  reads hits: 0",
                        "T2   line 16  reads hits: 0",
                        "T2   line 16  writes hits: 1",
                        "T1   line 16  writes hits: 1");
    }

    private static final String PARALLEL_MAP = """
            type ParallelMap struct {
                mu    sync.Mutex
                calls int
            }

            func NewParallelMap() *ParallelMap { return &ParallelMap{} }

            func (m *ParallelMap) Apply(items []int, work func(int) int) []int {
                var out []int
                var all sync.WaitGroup
                for _, item := range items {
                    all.Add(1)
                    go func(it int) {
                        defer all.Done()
                        out = append(out, work(it))
                    }(item)
                }
                all.Wait()
                return out
            }
            """;

    @Test
    void leavesOutCallsThatShareNothing() throws Exception {
        assertThat(KataResultFormatter.of(judge("parallel-map", PARALLEL_MAP)))
                .contains("Lost update. T1's parallel.Apply", "goroutine 1", "goroutine 2")
                .doesNotContain("goroutine 3");
    }

    @Test
    void tellsVariablesOfDifferentCallsApart() throws Exception {
        String counted = PARALLEL_MAP.replace("var out []int", "m.mu.Lock(); m.calls++; m.mu.Unlock(); var out []int");

        assertThat(KataResultFormatter.of(judge("parallel-map", counted)))
                .contains("writes T1's out: [20]", "writes T2's out: [30]");
    }

    @Test
    void endsWithLineThatPanics() throws Exception {
        String source = """
                type JobQueue struct {
                    mu     sync.Mutex
                    ch     chan string
                    closed bool
                }

                func NewJobQueue() *JobQueue { return &JobQueue{ch: make(chan string, 9)} }

                func (q *JobQueue) Put(job string) bool {
                    defer func() {
                        q.mu.Lock()
                        q.mu.Unlock()
                    }()
                    q.mu.Lock()
                    closed := q.closed
                    q.mu.Unlock()
                    if !closed {
                        q.ch <- job
                    }
                    return !closed
                }

                func (q *JobQueue) Take() (string, bool) {
                    job, ok := <-q.ch
                    return job, ok
                }

                func (q *JobQueue) Close() {
                    q.mu.Lock()
                    defer q.mu.Unlock()
                    q.closed = true
                    close(q.ch)
                }
                """;

        assertThat(judge("job-queue", source))
                .isInstanceOfSatisfying(
                        Failed.class,
                        failed -> assertThat(failed.steps())
                                .extracting(
                                        step -> step.thread() + ": "
                                                + step.place().code(),
                                        KataResult.Step::what)
                                .endsWith(
                                        tuple("P1: q.mu.Unlock()", "unlocks mu"),
                                        tuple("P2: q.mu.Lock()", "locks mu"),
                                        tuple("P2: q.closed = true", "writes closed: true"),
                                        tuple("P2: close(q.ch)", "closes ch"),
                                        tuple("P1: q.ch <- job", "panics: send on closed channel")));
    }

    @Test
    void showsWaitGroupThatLetsSomebodyPassTooEarly() throws Exception {
        String source = """
                type WorkerPool struct {
                    tasks sync.WaitGroup
                    turn  sync.Mutex
                }

                func NewWorkerPool(workers int) *WorkerPool { return &WorkerPool{} }

                func (p *WorkerPool) Submit(task func()) {
                    go func() {
                        p.tasks.Add(1)
                        defer p.tasks.Done()
                        p.turn.Lock()
                        defer p.turn.Unlock()
                        task()
                    }()
                }

                func (p *WorkerPool) Close() { p.tasks.Wait() }
                """;

        assertThat(KataResultFormatter.of(judge("worker-pool", source)))
                .containsSubsequence(
                        "doesn't wait, because tasks is 0", "prints closed", "raises tasks to 1", "prints A starts");
        assertThat(KataResultFormatter.of(judge("parallel-map", PARALLEL_MAP))).doesNotContain("raises all");
    }

    @Test
    void reportsDataRaceThatChangesNoResult() throws Exception {
        String source = COUNTER.replaceAll("c\\.mu\\.Lock\\(\\)|defer c\\.mu\\.Unlock\\(\\)", "");

        assertThat(judge("hit-counter", source + "c.mu.Lock()\nc.hits++\nc.mu.Unlock()\n}\n"))
                .isInstanceOfSatisfying(Failed.class, failed -> {
                    assertThat(failed.name()).isEqualTo("Data race");
                    assertThat(failed.sentence()).contains("hits", "line 12", "line 17");
                });
    }

    @Test
    void tellsWhoHoldsWhatInDeadlock() throws Exception {
        String starter = ALL.stream()
                .filter(kata -> kata.slug().text().equals("money-transfer"))
                .findFirst()
                .orElseThrow()
                .starter();

        assertThat(judge("money-transfer", starter)).isInstanceOfSatisfying(Failed.class, failed -> {
            assertThat(failed.name()).isEqualTo("Deadlock");
            assertThat(failed.stuck())
                    .extracting(stuck -> stuck.lock().orElseThrow())
                    .containsExactlyInAnyOrder(
                            new KataResult.Lock("accounts[1].mu", "T2"), new KataResult.Lock("accounts[0].mu", "T1"));
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "os.Exit(0)",
                "http.Get(\"\")",
                "runtime.NumGoroutine()",
                "reflect.ValueOf(c)",
                "unsafe.Pointer(c)",
            })
    void saysWhatItCannotCheck(String statement) throws Exception {
        String name = statement.substring(0, statement.indexOf('.'));
        String path = name.equals("http") ? "net/http" : name;
        String source = "package kata; import \"" + path + "\"; " + COUNTER;

        assertThat(judge("hit-counter", source + "_ = " + statement + "\n}\n"))
                .isInstanceOfSatisfying(
                        Undecided.class,
                        undecided -> assertThat(undecided.reason())
                                .contains("can't check code that uses", name)
                                .contains("(line "));
    }

    @Test
    void pointsAtMistakes() throws Exception {
        assertThat(judge("hit-counter", COUNTER + "c.hits = \"one\"\n}\n"))
                .isInstanceOfSatisfying(
                        Rejected.class,
                        rejected -> assertThat(rejected.messages())
                                .extracting(CompilerMessage::line)
                                .containsExactly(16));
    }

    @Test
    void namesMissingMethod() throws Exception {
        String source = """
                type HitCounter struct{}

                func NewHitCounter() *HitCounter { return nil }

                func (c *HitCounter) Hit() {}
                """;

        assertThat(judge("hit-counter", source))
                .isInstanceOfSatisfying(
                        Rejected.class,
                        rejected -> assertThat(rejected.messages().getFirst().message())
                                .contains("Total is missing"));
    }
}
