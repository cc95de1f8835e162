package onsite.linearizability;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Prints how much processor time checks take. Run it as a program, with the names of some objects
/// or for all of them.
final class Speed {
    private static final int CLIENTS = 8;
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private Speed() {}

    public static void main(String[] args) {
        List<Plain> chosen = args.length == 0
                ? List.of(Plain.values())
                : Stream.of(args).map(Plain::valueOf).toList();
        for (Plain plain : chosen) {
            for (int operations : new int[] {1_000, 1_000, 10_000}) {
                History history = RandomHistories.of(plain, new Random(1), CLIENTS, operations, 0);
                print(plain, history);
                print(plain, RandomHistories.changed(history, new Random(2)));
            }
        }
    }

    private static void print(Plain plain, History history) {
        long start = nanos();
        LinearizabilityResult result = Linearizability.check(
                history, plain.model, new SearchBudget(1_000_000, () -> nanos() - start > LIMIT.toNanos()));
        System.out.printf(
                "%-26s %6d operations %8.1f ms  %s%n",
                plain,
                history.operations().size(),
                (nanos() - start) / 1e6,
                result instanceof LinearizabilityResult.Violation violation
                        ? violation.reason() + " " + violation.proof().size() + " operations"
                        : result.getClass().getSimpleName());
    }

    private static long nanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
