package onsite.app.exercises.labs;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.text.BadInputException;
import onsite.labs.maelstrom.ConsistencyModel;
import onsite.labs.maelstrom.RunSettings;
import onsite.labs.maelstrom.Topology;
import onsite.labs.maelstrom.WorkloadKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `lab run`, which have the same names as Maelstrom's.
final class MaelstromOptions {
    private static final int REQUESTS_MAX = 100_000;
    private static final int NODES_MAX = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Option(names = "--node-count", paramLabel = "N", description = "default: 5")
    private @Nullable String nodeCount;

    @Option(names = "--nodes", paramLabel = "NAMES", description = "such as n1,n2,n3; --node-count overrides it")
    private @Nullable String nodeNames;

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            description = "clients; 2n means two for each node (default: 1n)")
    private String concurrency = "1n";

    @Option(names = "--rate", paramLabel = "R", description = "requests per second (default: 5)")
    private String rate = "5";

    @Option(names = "--time-limit", paramLabel = "S", description = "seconds of requests (default: 10)")
    private String timeLimit = "10";

    @Option(names = "--recovery", paramLabel = "S", description = "seconds until the final reads (default: 10)")
    private String recovery = "10";

    @Option(names = "--latency", paramLabel = "MS", description = "between servers (default: 0)")
    private String latency = "0";

    @Option(names = "--latency-dist", paramLabel = "NAME", description = "constant (default), uniform or exponential")
    private String distribution = "constant";

    @Option(names = "--nemesis", paramLabel = "partition", description = "split the network from time to time")
    private @Nullable String nemesis;

    @Option(names = "--nemesis-interval", paramLabel = "S", description = "seconds between its changes (default: 10)")
    private String nemesisInterval = "10";

    @Option(
            names = "--availability",
            paramLabel = "SHARE",
            description = "requests that must succeed: total, or 0 to 1")
    private String availability = "0";

    @Option(
            names = "--topology",
            paramLabel = "NAME",
            description = "for broadcast: grid (default), line, total, tree2, tree3 or tree4")
    private String topology = "grid";

    @Option(
            names = "--consistency-models",
            paramLabel = "NAMES",
            description =
                    "for transactions: read-uncommitted, read-committed, serializable or strict-serializable (default)")
    private String models = "strict-serializable";

    @Option(
            names = "--key-count",
            paramLabel = "N",
            description = "for kafka and transactions: keys in use at a time (default: 4)")
    private String keyCount = String.valueOf(RunSettings.Keys.DEFAULT.count());

    @Option(
            names = "--max-writes-per-key",
            paramLabel = "N",
            description = "for kafka and transactions: move on to new keys after that many")
    private @Nullable String writesMax;

    @Option(names = "--max-txn-length", paramLabel = "N", description = "operations in a transaction (default: 4)")
    private String txnLengthMax = String.valueOf(RunSettings.Keys.DEFAULT.txnLengthMax());

    @Option(
            names = "--test-count",
            paramLabel = "N",
            description = "runs; stops at the first that isn't valid (default: 1)")
    private String testCount = "1";

    @Option(names = "--log-net-send", description = "print every message to standard error when it's sent")
    private boolean logsSent;

    @Option(names = "--log-net-recv", description = "print every message to standard error when it arrives")
    private boolean logsReceived;

    @Option(names = "--log-stderr", description = "show the end of every node's standard error")
    private boolean allLogs;

    RunSettings settings(String workload) {
        List<String> nodes = nodes();
        RunSettings.Links links = links();
        return new RunSettings(
                choice("workload", workload, WorkloadKind.values()),
                nodes,
                concurrency.matches("\\d{1,2}n")
                        ? nodes.size() * whole("--concurrency", concurrency.replace("n", ""), 99)
                        : whole("--concurrency", concurrency, 1_000),
                number("--rate", rate, 0.01, 100_000),
                seconds(number("--time-limit", timeLimit, 0.1, 3_600)),
                REQUESTS_MAX,
                seconds(number("--recovery", recovery, 0, 3_600)),
                Collections.max(List.of(TIMEOUT, links.latency().multipliedBy(10))),
                links,
                availability.equals("total") ? 1 : number("--availability", availability, 0, 1),
                choice("topology", topology.equals("tree") ? "tree2" : topology, Topology.values()),
                Stream.of(models.split(",", -1))
                        .map(name -> choice("consistency model", name.strip(), ConsistencyModel.values()))
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                new RunSettings.Keys(
                        whole("--key-count", keyCount, 100),
                        writesMax == null
                                ? OptionalInt.empty()
                                : OptionalInt.of(whole("--max-writes-per-key", writesMax, REQUESTS_MAX)),
                        whole("--max-txn-length", txnLengthMax, 20)),
                allLogs);
    }

    int testCount() {
        return whole("--test-count", testCount, 1_000);
    }

    boolean logsSent() {
        return logsSent;
    }

    boolean logsReceived() {
        return logsReceived;
    }

    private List<String> nodes() {
        if (nodeCount != null || nodeNames == null) {
            return RunSettings.numberedNodes(nodeCount == null ? 5 : whole("--node-count", nodeCount, NODES_MAX));
        }
        List<String> names =
                Stream.of(nodeNames.split(",", -1)).map(String::strip).toList();
        if (names.size() > NODES_MAX
                || Set.copyOf(names).size() < names.size()
                || !names.stream().allMatch(name -> name.matches("[\\w.-]{1,64}"))) {
            throw new BadInputException("--nodes must be up to %d different names such as n1,n2,n3, not %s."
                    .formatted(NODES_MAX, nodeNames));
        }
        for (String name : names) {
            if (RunSettings.isReserved(name)) {
                throw new BadInputException(
                        "%s is the name of a client or a service. Use names such as --nodes n1,n2,n3.".formatted(name));
            }
        }
        return names;
    }

    private RunSettings.Links links() {
        if (nemesis != null && !nemesis.equals("partition")) {
            throw new BadInputException("Onsite has no nemesis %s. Use --nemesis partition.".formatted(nemesis));
        }
        Duration interval = seconds(number("--nemesis-interval", nemesisInterval, 0.01, 3_600));
        return new RunSettings.Links(
                seconds(number("--latency", latency, 0, 60_000) / 1_000),
                choice("latency distribution", distribution, RunSettings.Distribution.values()),
                nemesis == null ? Optional.empty() : Optional.of(interval));
    }

    /// Such as `unique-ids`.
    static String name(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static <E extends Enum<E>> E choice(String what, String given, E[] choices) {
        List<String> names = Stream.of(choices).map(MaelstromOptions::name).toList();
        if (!names.contains(given)) {
            throw new BadInputException(
                    "Onsite has no %s %s. Use one of: %s.".formatted(what, given, String.join(", ", names)));
        }
        return choices[names.indexOf(given)];
    }

    private static int whole(String option, String given, int max) {
        int value = given.matches("\\d{1,9}") ? Integer.parseInt(given) : 0;
        if (value < 1 || value > max) {
            throw new BadInputException(
                    "%s must be a whole number from 1 to %d, not %s.".formatted(option, max, given));
        }
        return value;
    }

    private static double number(String option, String given, double min, int max) {
        double value = given.matches("\\d*\\.?\\d+") ? Double.parseDouble(given) : -1;
        if (value < min || value > max) {
            throw new BadInputException("%s must be a number from %s to %d, not %s."
                    .formatted(option, min == 0 ? "0" : String.valueOf(min), max, given));
        }
        return value;
    }

    private static Duration seconds(double seconds) {
        return Duration.ofNanos(Math.round(seconds * 1e9));
    }
}
