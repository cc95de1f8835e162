package onsite.labs.rules.storage;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.DiskEvent;
import onsite.labs.world.Fault;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Measures a store's disk reads, writes and space in a run, and checks them against limits. All sizes are in bytes.
record DiskCostChecker(SimulatedRun run) {
    /// A scan is small if at most this many keys were ever put into its range.
    private static final int SMALL_SCAN = 5;

    /// After a fault, a store gets this many writes to get back under its space limit.
    private static final int GRACE = 20;

    /// Returns the size of the key, plus that of the value if there is one.
    static int size(ClientRequest write) {
        return write.arguments().stream()
                .mapToInt(it -> String.valueOf(it).length())
                .sum();
    }

    Stream<DiskEvent> uses(DiskEvent.Kind kind) {
        return run.diskUses().stream().filter(it -> it.kind() == kind);
    }

    private static boolean isWrite(DiskEvent use) {
        return use.kind() == DiskEvent.Kind.APPEND || use.kind() == DiskEvent.Kind.WRITE;
    }

    long written() {
        return run.diskUses().stream()
                .filter(DiskCostChecker::isWrite)
                .mapToLong(DiskEvent::bytes)
                .sum();
    }

    /// Returns the bytes read for each request's address, including reads by timers before its reply. Assumes one
    /// request at a time.
    Map<String, Long> readByRequest() {
        var read = new HashMap<String, Long>();
        String open = "";
        for (DiskEvent use : run.diskUses()) {
            if (use.kind() == DiskEvent.Kind.CALL && !use.cause().isEmpty()) {
                open = use.cause();
            } else if (use.kind() == DiskEvent.Kind.READ) {
                read.merge(open, (long) use.bytes(), Long::sum);
            } else if (use.kind() == DiskEvent.Kind.REPLY && use.cause().equals(open)) {
                open = "";
            }
        }
        return read;
    }

    /// Returns the bytes on disk after the idle period that precedes the last requests.
    int storedAtRest() {
        return run.diskUses().stream()
                .takeWhile(it -> it.at() <= rested())
                .reduce((_, later) -> later)
                .map(DiskEvent::stored)
                .orElse(0);
    }

    private long rested() {
        return (long) run.calmSince() + StoreRules.REST;
    }

    /// Returns the peak amount of live data.
    ///
    /// @param weight a key's size, from the `put` that set its value
    int peak(ToIntFunction<ClientRequest> weight) {
        var weights = new HashMap<String, Integer>();
        int total = 0;
        int peak = 0;
        for (CompletedRequest each : run.answers()) {
            if (StoreRules.writes(each.request()) && !each.isRefused()) {
                String key = each.argument(0);
                int old = weights.getOrDefault(key, 0);
                int written = each.is("put") ? weight.applyAsInt(each.request()) : 0;
                int now = each.isOk() ? written : Math.max(old, written);
                weights.put(key, now);
                total += now - old;
                peak = Math.max(peak, total);
            }
        }
        return peak;
    }

    Optional<RuleViolation> startReads(int max) {
        return uses(DiskEvent.Kind.READ)
                .filter(it -> it.cause().equals(HandlerCall.START) && it.bytes() > max)
                .findFirst()
                .flatMap(it -> RuleViolation.at(it.at())
                        .because("n1's constructor reads %,d bytes from the disk. The limit is %,d.", it.bytes(), max));
    }

    Optional<RuleViolation> requestReads(int getMax, int scanMax) {
        Map<String, Long> read = readByRequest();
        var keys = new TreeSet<String>();
        for (CompletedRequest each : run.answers()) {
            long bytes = read.getOrDefault(each.address(), 0L);
            int max = each.is("get") ? getMax : scanMax;
            if (each.is("put")) {
                keys.add(each.argument(0));
            } else if (bytes > max && (each.is("get") || isSmallScan(each, keys))) {
                return RuleViolation.in(each)
                        .because(
                                "%s reads %,d bytes from the disk. The limit%s is %,d.",
                                StoreHistoryChecker.call(each),
                                bytes,
                                each.is("get") ? "" : " for such a small range",
                                max);
            }
        }
        return Optional.empty();
    }

    private static boolean isSmallScan(CompletedRequest answer, SortedSet<String> keys) {
        return answer.is("scan")
                && keys.tailSet(answer.argument(0)).stream()
                                .takeWhile(it -> it.compareTo(answer.argument(1)) < 0)
                                .count()
                        <= SMALL_SCAN;
    }

    /// Returns the disk operations before the first crash or full disk, because recovery may take any number of
    /// writes and files.
    private List<DiskEvent> beforeAnyTrouble() {
        int full = fullDisks().mapToInt(Fault::at).min().orElse(Fault.FOREVER);
        return run.diskUses().stream()
                .takeWhile(it -> it.kind() != DiskEvent.Kind.CRASH && it.at() < full)
                .toList();
    }

    private Stream<Fault> fullDisks() {
        return run.faults().stream().filter(it -> it.kind() == Fault.Kind.FULL_DISK);
    }

    /// @param each the bytes allowed for each `put` and `remove` so far, with `extra` on top
    Optional<RuleViolation> writes(int each, int extra) {
        Set<String> writers = run.answers(it -> StoreRules.writes(it.request())).stream()
                .map(CompletedRequest::address)
                .collect(Collectors.toCollection(HashSet::new));
        int requests = 0;
        long bytes = 0;
        for (DiskEvent use : beforeAnyTrouble()) {
            requests += use.kind() == DiskEvent.Kind.CALL && writers.contains(use.cause()) ? 1 : 0;
            bytes += isWrite(use) ? use.bytes() : 0;
            if (bytes > extra + (long) each * requests) {
                return RuleViolation.at(use.at())
                        .because(
                                "n1 has written %,d bytes for %s. The limit is %,d for each, plus %,d.",
                                bytes, HumanFormat.count(requests, "change"), each, extra);
            }
        }
        return Optional.empty();
    }

    Optional<RuleViolation> files(int max) {
        return beforeAnyTrouble().stream()
                .filter(it -> it.files() > max)
                .findFirst()
                .flatMap(it -> RuleViolation.at(it.at()).because("n1 has %d files. The limit is %d.", it.files(), max));
    }

    Optional<RuleViolation> onlyAppends() {
        return uses(DiskEvent.Kind.WRITE)
                .findFirst()
                .flatMap(it ->
                        RuleViolation.at(it.at()).because("n1 writes to an offset in a file, but may only append."));
    }

    Optional<RuleViolation> discards(int max) {
        return uses(DiskEvent.Kind.DISCARD)
                .filter(it -> it.bytes() > max)
                .findFirst()
                .flatMap(it -> RuleViolation.at(it.at())
                        .because("n1 throws away a file of %,d bytes instead of changing it in place.", it.bytes()));
    }

    /// @param factor the bytes allowed for each byte of keys and values
    Optional<RuleViolation> spaceByBytes(int factor, int extra) {
        int peak = peak(DiskCostChecker::size);
        return space(factor * peak + extra, RuleViolation.format("%,d bytes of keys and values", peak));
    }

    Optional<RuleViolation> spaceByKeys(int each, int extra) {
        int peak = peak(_ -> 1);
        return space(each * peak + extra, HumanFormat.count(peak, "key"));
    }

    private Optional<RuleViolation> space(int max, String held) {
        int stored = storedAtRest();
        if (stored <= max || rested() > run.now() || isRecovering()) {
            return Optional.empty();
        }
        return RuleViolation.at((int) rested())
                .because(
                        "n1's files take %,d bytes, although it never held more than %s. The limit for that is %,d.",
                        stored, held, max);
    }

    private boolean isRecovering() {
        int over = Stream.concat(run.crashes().stream(), fullDisks())
                .filter(it -> it.at() <= rested())
                .mapToInt(Fault::until)
                .max()
                .orElse(0);
        List<CompletedRequest> writes =
                run.answers(it -> it.isOk() && StoreRules.writes(it.request()) && it.start() >= over && !it.last());
        return over > 0 && writes.size() < GRACE;
    }
}
