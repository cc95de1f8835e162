package onsite.labs.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.DiskEvent;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.LabRules;
import onsite.labs.world.Probe;
import onsite.labs.world.Probe.FileSwap.Moment;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates the [Probe]s for one program, from the runs that it passed and from the numbers in its code.
record ProbeGenerator(LabRules rules, StoryRandom random) {
    /// Only stories this small get another request, so that they stay within every statement's limits.
    private static final int REQUESTS_MAX = 64;

    private static final int CLIENTS_MAX = 16;

    /// Ordinary stories exceed smaller counts, and shorter times in milliseconds.
    private static final int COUNT_MIN = 10;

    private static final int WAIT_MIN = 10_000;

    /// For each amount of time, the `STRETCHED` stories with the longest pauses among `CANDIDATES` get longer ones.
    private static final int STRETCHED = 4;

    private static final int CANDIDATES = 240;
    private static final int PROBES_MAX = 48;

    /// A merge has at least this many files, and leaves this many milliseconds for its retries and the recovery.
    private static final int MERGED_MIN = 3;

    private static final int MERGE_MARGIN = 2_000;
    private static final int COMPACTED_MAX = 128;
    private static final int RETRIES = 16;

    private static final Set<Kind> OUTAGES = Set.of(Kind.CRASH, Kind.CUT, Kind.LOST);

    /// Varies a run that passed by repeating a request while the first is under way.
    Optional<Probe> repeating(SimulatedRun run) {
        Story story = run.recordedStory();
        List<CompletedRequest> answers = run.answers(it -> it.isOk() && !it.last());
        int client = IntStream.iterate(1, it -> it + 1)
                .filter(it -> it > CLIENTS_MAX || story.requests().stream().noneMatch(other -> other.client() == it))
                .findFirst()
                .orElseThrow();
        if (answers.isEmpty() || story.requests().size() > REQUESTS_MAX || client > CLIENTS_MAX) {
            return Optional.empty();
        }
        // Each method gets the same share, however rare it is.
        String method = random.pick(
                answers.stream().map(CompletedRequest::method).distinct().toList());
        CompletedRequest first =
                random.pick(answers.stream().filter(it -> it.is(method)).toList());
        List<ClientRequest> repeats = story.requests().stream()
                .filter(it -> it.client() == first.client()
                        && it.at() == first.request().at()
                        && it.is(method))
                .limit(1)
                .flatMap(it -> rules.repeats(it).stream())
                .toList();
        if (repeats.isEmpty()) {
            return Optional.empty();
        }
        // A store's last requests read everything, and later writes would only hide a loss.
        Story kept = rules.settings().isStorageLab() ? story.until(first.end()) : story;
        int gap = random.nextBoolean() ? 0 : random.logUniform(1, Math.max(1, first.millis() - 1));
        var requests = new ArrayList<>(kept.requests());
        requests.add(random.pick(repeats).by(client).at(first.start() + gap));
        Set<String> both = Set.of(first.address(), Probe.address(client, 1));
        return Optional.of(new Probe(kept.with(requests, kept.faults()), both, random.nextBoolean()))
                .filter(it -> rules.isFair(it.story()));
    }

    /// The moment at which a store replaced several files at once.
    record Merge(Story story, int at, int files) {}

    /// Returns the merge that frees the most space in a run that passed, if the stage has crashes.
    Optional<Merge> largestMerge(SimulatedRun run) {
        int end = run.calmSince() - MERGE_MARGIN;
        Map<Integer, List<DiskEvent>> merges = run.diskUses().stream()
                .filter(it -> it.kind() == DiskEvent.Kind.DISCARD && it.at() < end)
                .collect(Collectors.groupingBy(DiskEvent::at, TreeMap::new, Collectors.toList()));
        return merges.values().stream()
                .filter(files -> files.size() >= MERGED_MIN
                        && rules.mayCrash(run.servers().getFirst()))
                .max(Comparator.comparingInt(
                        files -> files.stream().mapToInt(DiskEvent::bytes).sum()))
                .map(files -> new Merge(run.recordedStory(), files.getFirst().at(), files.size()));
    }

    /// Crashes in the merges that have the most files, in the shortest stories: between any two of those files, and
    /// every time that the store tries.
    List<Probe> interrupting(List<Merge> merges) {
        var probes = new ArrayList<Probe>();
        for (Merge merge : merges.stream()
                .sorted(Comparator.comparingInt((Merge it) -> -Math.min(it.files(), MERGED_MIN + 1))
                        .thenComparingInt(it -> it.story().requests().size()))
                .toList()) {
            Story story = merge.story()
                    .with(
                            merge.story().requests(),
                            merge.story().faults().stream()
                                    .filter(it -> it.at() < merge.at())
                                    .toList());
            probes.add(Probe.of(story, new Probe.FileSwap(merge.at(), 0, RETRIES, Moment.BEFORE_RENAMING)));
            IntStream.range(1, merge.files())
                    .forEach(skipped -> probes.add(Probe.of(
                            story, new Probe.FileSwap(merge.at(), skipped, 1, Moment.BEFORE_RENAMING_OR_DELETING))));
        }
        return probes.stream().limit(PROBES_MAX).toList();
    }

    /// Returns stories that go just past each number, taken as a count and as milliseconds.
    ///
    /// @param constants in ascending order
    List<Probe> beyond(List<Integer> constants) {
        List<Story> patient = constants.stream().anyMatch(it -> it >= WAIT_MIN) ? patient() : List.of();
        return constants.stream()
                .filter(it -> it >= COUNT_MIN)
                .flatMap(limit -> Stream.concat(
                        rules.beyond(limit).stream().flatMap(it -> compacting(it, limit)),
                        patient.stream()
                                .filter(it -> limit >= WAIT_MIN && limit <= rules.waitMillisMax(it))
                                .map(it -> Probe.of(stretched(it, limit + limit / 8)))))
                .filter(it -> rules.isFair(it.story()))
                .limit(PROBES_MAX)
                .toList();
    }

    /// A small count may be how often a log is compacted, so its stories also crash around the first rename.
    private Stream<Probe> compacting(Probe probe, int limit) {
        if (limit > COMPACTED_MAX || !rules.mayCrash("n1")) {
            return Stream.of(probe);
        }
        Stream<Probe> crashes = Stream.of(Moment.BEFORE_RENAMING, Moment.AFTER_RENAMING)
                .map(moment -> Probe.of(probe.story(), new Probe.FileSwap(0, 0, 1, moment)));
        return Stream.concat(Stream.of(probe), crashes);
    }

    /// A time in which nothing begins or ends.
    private record Pause(int from, int to) {
        int millis() {
            return to - from;
        }

        static Pause longestIn(Story story) {
            int[] times = IntStream.concat(
                            story.requests().stream().mapToInt(ClientRequest::at),
                            story.faults().stream().flatMapToInt(it -> IntStream.of(it.at(), it.until())))
                    .filter(it -> it != Fault.FOREVER)
                    .sorted()
                    .toArray();
            return IntStream.range(1, times.length)
                    .mapToObj(i -> new Pause(times[i - 1], times[i]))
                    .max(Comparator.comparingInt(Pause::millis))
                    .orElse(new Pause(0, 0));
        }
    }

    /// Returns the stories that wait longest. Only outages may last longer, because statements limit other faults.
    private List<Story> patient() {
        return IntStream.range(0, CANDIDATES)
                .mapToObj(i -> rules.story(random, LabRules.SIZE_MIN + i % LabRules.SIZES))
                .filter(it -> rules.waitMillisMax(it) > 0 && it.requests().size() <= REQUESTS_MAX)
                .filter(story -> story.faults().stream()
                        .allMatch(it -> OUTAGES.contains(it.kind())
                                || !it.lasts(Pause.longestIn(story).from())))
                .sorted(Comparator.comparingInt(it -> -Pause.longestIn(it).millis()))
                .limit(STRETCHED)
                .toList();
    }

    private static Story stretched(Story story, int millis) {
        int end = Pause.longestIn(story).to();
        IntUnaryOperator when = time -> time < end || time == Fault.FOREVER ? time : time + millis;
        return story.map(
                it -> it.at(when.applyAsInt(it.at())),
                it -> it.during(when.applyAsInt(it.at()), when.applyAsInt(it.until())));
    }
}
