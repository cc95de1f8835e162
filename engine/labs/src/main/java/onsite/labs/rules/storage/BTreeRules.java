package onsite.labs.rules.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.labs.world.BaselineResult;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import org.jspecify.annotations.Nullable;

/// The B-tree lab: a store that updates pages in place. Stage 1 needs page splits, stage 2 has to reuse empty pages,
/// and stage 3 has crashes in the middle of both.
public record BTreeRules(int stage) implements StoreRules {
    /// A page next to a gap may be nearly empty. With more gaps, meeting the space limit would require merging
    /// pages, which the statement doesn't ask for.
    private static final int GAPS_MAX = 20;

    @Override
    public Story story(StoryRandom random, int size) {
        return TreeStoryGenerator.of(random, size, stage > 1, false);
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return new StoreBurstGenerator(random, true, stage > 1)
                .insert(story, at, count)
                .filter(it -> StoreBurstGenerator.fits(it, false));
    }

    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        var stories = new ArrayList<>(List.of(StoreBurstGenerator.oddWords(true)));
        stories.add(TreeStoryGenerator.drained(700, stage > 1));
        if (stage > 2) {
            int[] millis = calm.answers("put").stream()
                    .mapToInt(CompletedRequest::millis)
                    .sorted()
                    .toArray();
            Stream.of(0, 1).forEach(it -> stories.add(impatient(millis[millis.length / 2], it)));
        }
        return stories.stream().map(Probe::of).toList();
    }

    /// Crashes after every other write, just when an ordinary one is done. That interrupts the rare ones that take
    /// more syncs, such as those that split or free an inner page.
    private static Story impatient(int usualMillis, int parity) {
        int keys = 300;
        Story story = TreeStoryGenerator.drained(keys, true).map(it -> it.at(4 * it.at()), it -> it);
        List<Fault> crashes = IntStream.range(0, keys - 1)
                .mapToObj(it -> story.requests().get(2 * it + parity).at() + usualMillis + 3)
                .map(at -> Fault.crash(at, at + 2, SERVER))
                .toList();
        return story.with(story.requests(), crashes);
    }

    @Override
    public LabSettings settings() {
        return StoreRules.settings(stage < 3 ? 96 : 144, stage < 3 ? Set.of() : POWER_FAILURES);
    }

    @Override
    public boolean allows(ClientRequest request) {
        return request.client() == 1 && (stage > 1 || !request.is("remove"));
    }

    @Override
    public Stream<Optional<RuleViolation>> excesses(DiskCostChecker costs) {
        return Stream.of(
                costs.discards(32_000),
                costs.startReads(16_000),
                costs.requestReads(10_000, 20_000),
                costs.writes(8_000, 20_000),
                costs.files(4),
                stage == 1 || mostGaps(costs.run()) > GAPS_MAX ? Optional.empty() : costs.spaceByKeys(500, 40_000));
    }

    /// Returns the peak number of gaps: ranges of removed keys between present ones.
    private static int mostGaps(SimulatedRun run) {
        var present = new TreeMap<String, Boolean>();
        int stretches = 0; // of keys that are present
        int most = 0;
        for (CompletedRequest each : run.answers()) {
            String key = each.argument(0);
            if (each.is("put") || (each.is("remove") && present.containsKey(key))) {
                boolean before = isPresent(present.lowerEntry(key));
                boolean after = isPresent(present.higherEntry(key));
                Boolean old = present.put(key, each.is("put"));
                stretches -= old == null ? beginnings(before, after) : beginnings(before, old, after);
                stretches += beginnings(before, each.is("put"), after);
                most = Math.max(most, stretches - 1);
            }
        }
        return most;
    }

    private static boolean isPresent(Map.@Nullable Entry<String, Boolean> key) {
        return key != null && key.getValue();
    }

    /// Counts the keys that are present and follow an absent one.
    private static int beginnings(boolean... present) {
        return (int) IntStream.range(1, present.length)
                .filter(i -> present[i] && !present[i - 1])
                .count();
    }

    @Override
    public List<Measurement> measurements() {
        return AmplificationBenchmark.all();
    }

    @Override
    public List<BaselineResult> benchmarks() {
        return AmplificationBenchmark.REAL.systems();
    }
}
