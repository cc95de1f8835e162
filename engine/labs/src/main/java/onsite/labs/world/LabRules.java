package onsite.labs.world;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Defines one stage of a lab: the workload, the faults to inject, and the invariants to check.
public interface LabRules {
    /// A search tries each size of story in turn.
    int SIZE_MIN = 2;

    int SIZE_MAX = 13;
    int SIZES = SIZE_MAX - SIZE_MIN + 1;

    /// The longest wait in labs whose statement says "any length of time".
    int DAY_MILLIS = 24 * 60 * 60 * 1_000;

    /// Generates a story with random requests. It may have faults of its own, and [RandomFaultInjector] adds more.
    ///
    /// @param size about how many requests: [#SIZE_MIN] to [#SIZE_MAX]
    Story story(StoryRandom random, int size);

    LabSettings settings();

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

    /// Returns the requests that another client may send while this planned one is under way: a copy, if the statement
    /// allows it, and others that reveal its effect. A fault follows the first response, in case it came too early.
    default List<ClientRequest> repeats(ClientRequest first) {
        return List.of();
    }

    /// Whether a [Probe] may crash this server.
    default boolean mayCrash(String server) {
        return settings().faults().contains(Fault.Kind.CRASH);
    }

    /// Inserts a burst into a story, usually with [Story#withBurst]: `count` more of something that a program may
    /// number, batch or keep, such as posts or keys. Returns empty if the statement doesn't allow that many.
    ///
    /// @param story a random one, or that of a broken version
    /// @param at a time at which something happens in it, or shortly afterward
    default Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return Optional.empty();
    }

    /// Returns stories that go just past a number in the candidate's code, in case it's the size of a window, a block
    /// or a batch. Returns none if the statement doesn't allow that many, or if they'd take too long.
    default List<Probe> beyond(int limit) {
        return List.of();
    }

    /// Returns stories at the limits of the statement, which random ones hardly reach.
    ///
    /// @param calm a run that this program passed, which shows its habits
    default List<Probe> extremes(SimulatedRun calm) {
        return List.of();
    }

    /// The largest number in the candidate's code that this story's longest pause may be stretched past.
    default int waitMillisMax(Story story) {
        return 0;
    }

    /// Whether to add a [StateSnapshot] of the server to [SimulatedRun#snapshots] after this call. That slows the
    /// call down.
    default boolean inspects(HandlerCall call) {
        return false;
    }

    /// Returns lab-specific shrink candidates, which are tried before the generic ones.
    default List<Story> shorter(SimulatedRun failed) {
        return List.of();
    }

    /// Real systems' results for the same [#measurements].
    default List<BaselineResult> benchmarks() {
        return List.of();
    }

    /// Creates the simulated external services, by name. Each run gets new ones.
    default Map<String, SimulatedService> services() {
        return Map.of();
    }

    /// Whether the run goes on until the servers had time to recover.
    default boolean waitsForRecovery(Story story) {
        return settings().alwaysWaitsForRecovery() || !story.last().isEmpty();
    }

    /// Whether to wait another recovery period and repeat the last requests. That way, a generous deadline costs
    /// time only in the runs that need it.
    default boolean repeatsLast(SimulatedRun run) {
        return false;
    }

    /// Returns a script that builds the next random story while it runs; empty to use [#story].
    default Optional<Consumer<StoryScript>> director(StoryRandom random) {
        return Optional.empty();
    }
}
