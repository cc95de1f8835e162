package onsite.labs.rules.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.labs.world.BaselineResult;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// The LSM tree lab: a store with append-only files. Stage 1 needs sorted files, stage 2 compaction, and stage 3 has
/// crashes in the middle of both.
public record LsmTreeRules(int stage) implements StoreRules {
    @Override
    public Story story(StoryRandom random, int size) {
        return TreeStoryGenerator.of(random, size, true, stage == 1);
    }

    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        Story removes = new StoreBurstGenerator(new StoryRandom(1), true, true).onlyRemoves();
        var probes = new ArrayList<>(List.of(Probe.of(TreeStoryGenerator.trickle()), Probe.of(removes)));
        probes.add(Probe.of(StoreBurstGenerator.oddWords(true)));
        probes.add(Probe.of(TreeStoryGenerator.drained(stage == 1 ? 320 : 700, true)));
        if (stage > 1) {
            Stream.of(120, 350).map(TreeStoryGenerator::aging).map(Probe::of).forEach(probes::add);
        }
        if (stage > 2) {
            probes.addAll(StoreBurstGenerator.crashLoops(30, 1_000));
        }
        return probes;
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return new StoreBurstGenerator(random, true, true)
                .insert(story, at, count)
                .filter(it -> StoreBurstGenerator.fits(it, stage == 1));
    }

    @Override
    public LabSettings settings() {
        return StoreRules.settings(stage < 3 ? 120 : 240, stage < 3 ? Set.of() : POWER_FAILURES);
    }

    @Override
    public boolean allows(ClientRequest request) {
        return request.client() == 1;
    }

    @Override
    public Stream<Optional<RuleViolation>> excesses(DiskCostChecker costs) {
        return Stream.of(
                costs.onlyAppends(),
                costs.startReads(16_000),
                stage == 1 ? costs.requestReads(30_000, 40_000) : costs.requestReads(10_000, 20_000),
                costs.writes(2_000, 20_000),
                costs.files(200),
                stage == 1 ? Optional.empty() : costs.spaceByBytes(4, 40_000));
    }

    /// Stage 1 has none, because the workload is too large without compaction.
    @Override
    public List<Measurement> measurements() {
        return stage == 1 ? List.of() : AmplificationBenchmark.all();
    }

    @Override
    public List<BaselineResult> benchmarks() {
        return stage == 1 ? List.of() : AmplificationBenchmark.REAL.systems();
    }
}
