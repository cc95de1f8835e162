package onsite.labs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.labs.program.LabSource;
import onsite.labs.search.FailureSearch;
import onsite.labs.world.Story;
import onsite.runner.ExecutionSlot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Wrong programs that ordinary stories find only by luck, or never.
class ProbeTest {
    /// Leaves nothing to luck: only the stories without faults, one random one, and the probes.
    private static final FailureSearch.Plan PROBES = new FailureSearch.Plan(List.of(), 1, 0);

    private static Lab lab(String slug) {
        return Objects.requireNonNull(Fixture.LABS.labs().get(new Slug(slug)));
    }

    private static String wrong(String file) throws IOException {
        try (InputStream text = Objects.requireNonNull(ProbeTest.class.getResourceAsStream("wrong/" + file + ".txt"))) {
            return new String(text.readAllBytes(), UTF_8);
        }
    }

    private static String solution(LabStage stage) {
        return Objects.requireNonNull(stage.solutions().get(Language.PYTHON)).text();
    }

    /// Returns the result of the search, after checking that a failing story is fair and fails again.
    private static LabResult judged(LabStage stage, LabSource source, FailureSearch.Plan plan) throws Exception {
        try (ExecutionSlot slot = Fixture.programRunner().acquire(JudgingListener.NONE);
                var judge = LabJudge.open(slot, stage, source)) {
            LabResult result = judge.judge(plan, JudgingListener.NONE, _ -> false);
            if (result instanceof LabResult.Failed failed) {
                Story story = Story.read(failed.shown().story().json());
                assertThat(stage.rules().isFair(story)).isTrue();
                assertThat(LabCheck.describe(judge.replay(story))).isEqualTo(failed.sentence());
            }
            return result;
        }
    }

    @Test
    @Tag("slow")
    void aServerCrashesRightAfterTheLastIdOfItsBlock() throws Exception {
        Lab lab = lab("unique-ids");
        LabSource source = lab.source(Language.PYTHON, wrong("blocks-of-100.py"));

        assertThat(LabCheck.describe(judged(lab.stages().getFirst(), source, PROBES)))
                .isEqualTo("n1 returns the ID \"n1-99\" twice.");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "power-failure, 5, GO, noop-remove-confirmed-early.go, n1 confirmed remove",
        "power-failure, 5, GO, stale-tmp.go, n1 confirmed remove",
        "ship-once, 3, JAVA, dedupe-window-of-1000.java, n2 ships order 1 twice",
        "delayed-jobs, 3, PYTHON, second-cancel-confirmed-early.py, cancel",
        "group-chat, 3, PYTHON, two-hubs.py, show",
        "group-chat, 3, PYTHON, batch-cap.py, show",
        "group-chat, 1, PYTHON, outbox-cap.py, show",
        "shared-rate-limiter, 3, PYTHON, suspect-too-long.py, have allowed only",
        "whos-alive, 2, PYTHON, over-budget.py, but the limit is 50 a second",
        "unique-ids, 1, PYTHON, no-separator.py, twice",
        "raft, 5, PYTHON, stale-tmp.py, is still on its disk",
        "lsm-tree, 3, PYTHON, inputs-survive.py, remove",
        "lsm-tree, 3, PYTHON, orphans.py, files take",
        "transactions, 4, PYTHON, eight-versions.py, reads",
        "group-chat, 3, PYTHON, only-hubs-relay.py, show",
        "like-counter, 1, PYTHON, dedupe-window.py, counts",
        "like-counter, 2, PYTHON, compact-rename-before-sync.py, counts",
        "lsm-tree, 1, PYTHON, wal-counter-reset.py, 16",
        "ship-once, 3, PYTHON, recover-last-500.py, ships order 1 twice",
        "transactions, 3, PYTHON, last-256-commits.py, overwrites",
        "transactions, 4, PYTHON, sweep-100-keys.py, still keeps",
        "only-one-writer, 1, PYTHON, late-renew-adds.py, lock",
        "group-chat, 1, PYTHON, last-64-posts.py, show",
        "delayed-jobs, 3, PYTHON, second-cancel-before-sync.py, cancel",
        "delayed-jobs, 3, PYTHON, finished-forgotten-60s.py, has finished it",
        "raft, 2, PYTHON, commit-own-log.py, applies",
        "raft, 2, PYTHON, commit-old-term.py, applies",
        "raft, 5, PYTHON, install-drops-suffix.py, applies",
        "growing-cache, 2, PYTHON, unnumbered-acks.py, on any server",
        "whos-alive, 2, PYTHON, relay-restarts-timeout.py, lists it",
        "transactions, 4, PYTHON, sweep-100-versions.py, still keeps",
        "group-chat, 2, PYTHON, single-drain-pass.py, show",
        "only-one-writer, 1, PYTHON, 100-renewals.py, renew its lease",
        "unique-ids, 1, PYTHON, six-bit-epoch.py, twice",
        "book-a-trip, 2, PYTHON, last-50-trips.py, stays booked",
        "growing-cache, 1, PYTHON, last-100-puts.py, the older",
        "old-price, 2, PYTHON, short-tombstone.py, was confirmed",
        "old-price, 3, PYTHON, 64-waiters.py, twice",
        "shared-rate-limiter, 1, PYTHON, clears-every-minute.py, 11 requests",
        "shared-rate-limiter, 2, PYTHON, last-256-users.py, 11 requests",
        "ship-once, 2, PYTHON, outbox-of-200.py, shipped",
        "two-banks, 1, PYTHON, last-50-promises.py, balance",
        "write-later, 1, PYTHON, ack-by-prefix.py, the database has",
        "write-later, 2, PYTHON, names-wrap.py, the database has",
        "delayed-jobs, 3, PYTHON, 100-dead-letters.py, dead letters",
        "delayed-jobs, 3, PYTHON, scans-64-jobs.py, has been due",
        "lsm-tree, 3, PYTHON, removes-never-flush.py, constructor reads",
        "power-failure, 2, PYTHON, last-500-records.py, finds nothing",
        "small-kafka, 4, PYTHON, idle-group-expires.py, starting at offset 0",
        "small-kafka, 4, PYTHON, last-200-offsets.py, starting at offset 0",
        "transactions, 4, PYTHON, read-set-of-100.py, no order explains",
        "ship-once, 2, PYTHON, slow-drain.py, has worked for 5 seconds",
        "write-later, 3, PYTHON, orphan-snapshots.py, files still hold",
        "power-failure, 4, PYTHON, partial-snapshot-stays.py, confirmed remove",
        "lsm-tree, 2, PYTHON, big-merge-drops-tombstones.py, confirmed remove",
        "lsm-tree, 3, PYTHON, inputs-leak.py, files take",
        "delayed-jobs, 1, PYTHON, first-128-jobs.py, has been due",
        "power-failure, 4, PYTHON, checks-last-append.py, finds nothing",
        "delayed-jobs, 3, PYTHON, dead-letters-before-sync.py, dead letters",
        "delayed-jobs, 1, PYTHON, first-32-due.py, due for longer",
        "group-chat, 3, PYTHON, two-successors.py, show",
        "raft, 2, PYTHON, ack-of-old-term.py, applies",
        "raft, 3, PYTHON, term-unsaved.py, applies",
        "raft, 5, PYTHON, install-acks-last.py, IndexError",
        "transactions, 2, PYTHON, glued-names.py, reads",
        "ship-once, 1, PYTHON, item-any-case.py, although it was for tea",
        "ship-once, 3, PYTHON, number-among-items.py, shipped",
        "write-later, 3, PYTHON, capped-catch-up.py, the database has",
        "raft, 5, PYTHON, half-compacted.py, is still on its disk",
        "raft, 5, PYTHON, install-keeps-file.py, is still on its disk",
        "power-failure, 5, PYTHON, removes-sync-alone.py, within 2 seconds",
        "power-failure, 5, PYTHON, full-disk-syncs-each.py, within 2 seconds",
        "power-failure, 3, PYTHON, tombstone-word.py, finds nothing",
        "lsm-tree, 2, PYTHON, empty-merge.py, ValueError",
        "lsm-tree, 2, PYTHON, scan-skips-tombstones.py, such a small range",
        "b-tree, 1, PYTHON, read-before-root.py, ZeroDivisionError",
        "b-tree, 1, PYTHON, empty-range.py, in that range",
        "b-tree, 2, PYTHON, free-list-overflows.py, AssertionError",
        "b-tree, 3, PYTHON, inner-release-commits.py, KeyError",
        "delayed-jobs, 3, PYTHON, snapshot-drops-holder.py, arrived in time",
        "delayed-jobs, 3, PYTHON, snapshot-unsynced.py, KeyError",
        "delayed-jobs, 1, PYTHON, ignores-case.py, has been due",
        "group-chat, 3, PYTHON, one-hop.py, show",
        "shared-rate-limiter, 2, PYTHON, ids-wrap.py, 11 requests",
        "raft, 5, PYTHON, install-not-saved.py, applies",
        "growing-cache, 3, PYTHON, reads-until-acked.py, older"
    })
    void aWrongProgramFails(String slug, int number, Language language, String file, String sentence) throws Exception {
        LabStage stage = lab(slug).stages().get(number - 1);
        Optional<String> extended = language == Language.PYTHON ? Optional.of(solution(stage)) : Optional.empty();
        var source = new LabSource(language, lab(slug).type(), wrong(file), extended);

        assertThat(judged(stage, source, LabJudge.plan(stage)))
                .isInstanceOfSatisfying(
                        LabResult.Failed.class, it -> assertThat(it.sentence()).contains(sentence));
    }

    @Tag("long")
    @Test
    void solutionsPassWhateverNumbersTheyContain() throws Exception {
        for (Lab lab : Fixture.LABS.labs().values()) {
            for (LabStage stage : lab.stages()) {
                String text = solution(stage) + "\nNUMBERS = (100, 1_000, 70_000, 2**31 - 1)\n";

                assertThat(judged(stage, lab.source(Language.PYTHON, text), PROBES))
                        .as("%s %d", lab.slug(), stage.number())
                        .isInstanceOf(LabResult.Passed.class);
            }
        }
    }

    @Tag("long")
    @Test
    void aDiskThatOnlyAProbeFillsIsNoMistake() throws Exception {
        Lab lab = lab("ship-once");
        LabStage stage = lab.stages().getLast();
        String padded = solution(stage)
                .replace(
                        "self.relay(self.add(",
                        "self.world.disk.append('padding', 'x' * 3 * 1_000); self.relay(self.add(");

        assertThat(padded).contains("padding");
        assertThat(judged(stage, lab.source(Language.PYTHON, padded), PROBES)).isInstanceOf(LabResult.Passed.class);
    }
}
