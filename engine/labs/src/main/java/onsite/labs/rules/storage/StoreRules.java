package onsite.labs.rules.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;

/// Shared rules of the storage labs, in which one server keeps keys and values on its disk.
interface StoreRules extends LabRules {
    String SERVER = "n1";
    int PATIENCE = 2_000;
    int REST = 1_500;

    /// How many arguments each request has.
    Map<String, Integer> METHODS = Map.of("put", 2, "get", 1, "remove", 1, "scan", 2, ClientRequest.RESTART, 0);

    Pattern WORD = Pattern.compile("[a-z0-9-]{1,100}");

    Set<Fault.Kind> POWER_FAILURES = Set.of(Fault.Kind.CRASH, Fault.Kind.TORN, Fault.Kind.REORDERED);

    static LabSettings settings(int stories, Set<Fault.Kind> faults) {
        return LabSettings.of(stories, faults)
                .storageLab()
                .clientTimeoutMillis(PATIENCE)
                .recoveryMillis(REST)
                .alwaysWaitsForRecovery(true)
                .build();
    }

    /// Checks the run against this stage's resource limits.
    Stream<Optional<RuleViolation>> excesses(DiskCostChecker costs);

    /// Whether this stage's statement allows the request.
    boolean allows(ClientRequest request);

    default boolean allows(Fault fault) {
        return settings().faults().contains(fault.kind());
    }

    @Override
    default Optional<RuleViolation> wrong(SimulatedRun run) {
        return RuleViolation.earliest(
                Stream.concat(Stream.of(StoreHistoryChecker.wrong(run)), excesses(new DiskCostChecker(run))));
    }

    @Override
    default boolean isFair(Story story) {
        return story.servers() == 1
                && story.faults().stream().allMatch(this::allows)
                && Stream.concat(story.requests().stream(), story.last().stream())
                        .allMatch(it -> isWellFormed(it) && allows(it));
    }

    private static boolean isWellFormed(ClientRequest request) {
        return request.arguments().size() == METHODS.getOrDefault(request.method(), -1)
                && request.arguments().stream()
                        .allMatch(it ->
                                it instanceof String word && WORD.matcher(word).matches());
    }

    static boolean writes(ClientRequest request) {
        return request.is("put") || request.is("remove");
    }

    /// Shrinks storage stories. A compaction or page split needs many writes, so most stories can't drop any. They
    /// can drop their end, their other reads, and all crashes but one.
    @Override
    default List<Story> shorter(SimulatedRun failed) {
        RuleViolation mistake = failed.mistake().orElseThrow();
        List<ClientRequest> shown =
                mistake.answers().stream().map(CompletedRequest::request).toList();
        Predicate<ClientRequest> needed = it -> writes(it) || it.is(ClientRequest.RESTART) || shown.contains(it);
        Story story = failed.recordedStory().until(mistake.at());
        Story quiet = only(story, needed);
        var stories = new ArrayList<>(List.of(story, quiet));
        stories.add(new Story(1, story.seed(), quiet.requests(), quiet.faults(), List.of()));
        stories.add(quiet.with(quiet.requests(), List.of()));
        stories.add(only(quiet, it -> !it.is(ClientRequest.RESTART)));
        if (!shown.isEmpty()) {
            String key = shown.getFirst().argument(0);
            stories.add(only(quiet, it -> !writes(it) || it.argument(0).equals(key)));
        }
        for (Fault crash : story.faults()) {
            if (crash.kind() == Fault.Kind.CRASH) {
                Story one = quiet.with(
                        quiet.requests(),
                        story.faults().stream()
                                .filter(it -> it.lasts(crash.at()))
                                .toList());
                stories.add(one);
                stories.add(one.until(crash.at()));
            }
        }
        return stories;
    }

    private static Story only(Story story, Predicate<ClientRequest> kept) {
        return new Story(
                story.servers(),
                story.seed(),
                story.requests().stream().filter(kept).toList(),
                story.faults(),
                story.last().stream().filter(kept).toList());
    }
}
