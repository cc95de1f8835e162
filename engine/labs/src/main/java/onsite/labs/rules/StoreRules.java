package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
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

    /// Checks the run against this stage's resource limits.
    Stream<Optional<RuleViolation>> excesses(DiskCostChecker costs);

    /// Whether this stage's statement allows the request.
    boolean allows(ClientRequest request);

    default boolean allows(Fault fault) {
        return faults().contains(fault.kind());
    }

    @Override
    default Optional<RuleViolation> wrong(SimulatedRun run) {
        return Stream.concat(Stream.of(StoreHistoryChecker.wrong(run)), excesses(new DiskCostChecker(run)))
                .flatMap(Optional::stream)
                .min(Comparator.comparingInt(RuleViolation::at));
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
        return request.method().equals("put") || request.method().equals("remove");
    }

    static String word(ClientRequest request, int place) {
        return String.valueOf(request.arguments().get(place));
    }

    /// Shrinks storage stories. A compaction or page split needs many writes, so most stories can't drop any. They
    /// can drop their end, their other reads, and all crashes but one.
    @Override
    default List<Story> shorter(SimulatedRun failed) {
        RuleViolation mistake = failed.mistake().orElseThrow();
        List<ClientRequest> shown =
                mistake.answers().stream().map(CompletedRequest::request).toList();
        Predicate<ClientRequest> needed =
                it -> writes(it) || it.method().equals(ClientRequest.RESTART) || shown.contains(it);
        Story story = until(failed.recordedStory(), mistake.at());
        Story quiet = only(story, needed);
        var stories = new ArrayList<>(List.of(story, quiet));
        stories.add(new Story(1, story.seed(), quiet.requests(), quiet.faults(), List.of()));
        stories.add(quiet.with(quiet.requests(), List.of()));
        stories.add(only(quiet, it -> !it.method().equals(ClientRequest.RESTART)));
        if (!shown.isEmpty()) {
            String key = word(shown.getFirst(), 0);
            stories.add(only(quiet, it -> !writes(it) || word(it, 0).equals(key)));
        }
        for (Fault crash : story.faults()) {
            if (crash.kind() == Fault.Kind.CRASH) {
                Story one = quiet.with(
                        quiet.requests(),
                        story.faults().stream()
                                .filter(it -> it.lasts(crash.at()))
                                .toList());
                stories.add(one);
                stories.add(until(one, crash.at()));
            }
        }
        return stories;
    }

    private static Story until(Story story, int time) {
        return story.with(
                story.requests().stream().filter(it -> it.at() <= time).toList(),
                story.faults().stream().filter(it -> it.at() <= time).toList());
    }

    private static Story only(Story story, Predicate<ClientRequest> kept) {
        return new Story(
                story.servers(),
                story.seed(),
                story.requests().stream().filter(kept).toList(),
                story.faults(),
                story.last().stream().filter(kept).toList());
    }

    /// Few variations: other programs write at other times, so shifting a crash slightly finds nothing.
    @Override
    default int variations() {
        return 2;
    }

    @Override
    default int shrinkingCalls() {
        return 50_000;
    }

    @Override
    default boolean isStorageLab() {
        return true;
    }

    @Override
    default int clientTimeoutMillis() {
        return PATIENCE;
    }

    @Override
    default int recoveryMillis() {
        return REST;
    }

    @Override
    default boolean waitsForRecovery(Story story) {
        return true;
    }

    @Override
    default boolean clientsTryOthers() {
        return false;
    }

    @Override
    default boolean maySpreadRequests() {
        return false;
    }
}
