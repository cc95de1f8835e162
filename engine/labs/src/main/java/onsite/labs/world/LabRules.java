package onsite.labs.world;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/// Defines one stage of a lab: the workload, the faults to inject, and the invariants to check.
public interface LabRules {
    /// Generates a story with random requests. It may have faults of its own, and [RandomFaultInjector] adds more.
    ///
    /// @param size about how many requests: 2 to 13
    Story story(Random random, int size);

    /// The kinds of fault that [RandomFaultInjector] may add.
    Set<Fault.Kind> faults();

    /// Checks a finished run. Called only if no server threw.
    ///
    /// It must be correct for every [fair][#isFair] story, not only for those from [#story]: shrinking and mutation
    /// drop requests and faults, move them, and swap servers.
    Optional<RuleViolation> wrong(SimulatedRun run);

    /// The performance metrics reported for a program that passes.
    List<Measurement> measurements();

    /// Whether the statement allows this story. Other stories aren't judged.
    default boolean isFair(Story story) {
        return true;
    }

    /// Completes a planned request when it's due, such as with a token from an earlier response. Returns empty to
    /// skip it.
    ///
    /// @param earlier the finished requests of all clients, in the order in which they ended
    default Optional<ClientRequest> completed(ClientRequest planned, List<CompletedRequest> earlier) {
        return Optional.of(planned);
    }

    /// Whether to add a [StateSnapshot] of the server to [SimulatedRun#snapshots] after this call. That slows the
    /// call down.
    default boolean inspects(HandlerCall call) {
        return false;
    }

    /// How many random stories a program has to pass.
    default int stories() {
        return 400;
    }

    /// How often each broken version's story is played: once unchanged, and then mutated.
    default int variations() {
        return 24;
    }

    /// The budget for shrinking a story, in handler calls: a few seconds.
    default int shrinkingCalls() {
        return 400_000;
    }

    /// Returns lab-specific shrink candidates, which are tried before the generic ones.
    default List<Story> shorter(SimulatedRun failed) {
        return List.of();
    }

    /// Whether this is a storage lab. If so, files hold only ASCII, [SimulatedRun#diskUses] counts every byte,
    /// [StorageCrashInjector] replaces [RandomFaultInjector], and a client notices at once when its server crashes.
    default boolean isStorageLab() {
        return false;
    }

    /// Real systems' results for the same [#measurements].
    default List<Benchmark> benchmarks() {
        return List.of();
    }

    /// Creates the simulated external services, by name. Each run gets new ones.
    default Map<String, SimulatedService> services() {
        return Map.of();
    }

    /// The client timeout, in milliseconds.
    default int clientTimeoutMillis() {
        return 500;
    }

    /// How many milliseconds servers get to recover before the last requests.
    default int recoveryMillis() {
        return 1_500;
    }

    /// Whether the run goes on until the servers had time to recover.
    default boolean waitsForRecovery(Story story) {
        return !story.last().isEmpty();
    }

    /// Whether to wait another recovery period and repeat the last requests. That way, a generous deadline costs
    /// time only in the runs that need it.
    default boolean repeatsLast(SimulatedRun run) {
        return false;
    }

    /// Returns a script that builds the next random story while it runs; empty to use [#story].
    default Optional<Consumer<StoryScript>> director(Random random) {
        return Optional.empty();
    }

    /// The one-way latency between client and server in milliseconds, and a client's delay before its next request.
    /// With 0, a server can get many requests in one millisecond.
    default int clientLatencyMillis() {
        return 1;
    }

    /// Whether clients go to the next server if one is down or refuses.
    default boolean clientsTryOthers() {
        return true;
    }

    /// Whether [RandomFaultInjector] may spread the requests, so that there's time for an election between them.
    default boolean maySpreadRequests() {
        return true;
    }

    /// The initial time on the servers' clocks. Not 0, or a timestamp that a server has forgotten would look
    /// recent.
    default long epoch() {
        return 1_000_000;
    }
}
