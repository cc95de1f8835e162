package onsite.labs.search;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import onsite.labs.program.CodeRejectedException;
import onsite.labs.program.LabProcess;
import onsite.labs.world.LabRules;
import onsite.labs.world.Probe;
import onsite.labs.world.RandomFaultInjector;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import onsite.labs.world.StoryScript;

/// Searches for a failing run: first without faults, then with variations of known failing stories, then at random,
/// and last with [Probe]s that are aimed at this program. Those depend on the program, so they aren't counted.
public final class FailureSearch {
    /// The number of stories without injected faults: one of each size.
    public static final int CALM = LabRules.SIZES;

    /// One random story in this many is played again as a probe.
    private static final int PROBED = 8;

    /// The probes for constants, and the bursts, may each add the [effort][LabProcess#effort] so far divided by this.
    private static final int BEYOND_SHARE = 3;

    /// Enough for a story with a thousand requests, in stages whose search takes less than compiling.
    private static final int BEYOND_MIN = 20_000;

    /// A program that needs more CPU time than this for every 1,000 stories gets no verdict.
    private static final Duration CPU_MAX = Duration.ofMinutes(2);

    /// @param known the shortest failing stories of the broken versions
    /// @param stories the number of random ones
    /// @param order a seed; a different one tries different stories
    public record Plan(List<Story> known, int stories, long order) {
        /// Only the stories without injected faults.
        public static final Plan CALM_ONLY = new Plan(List.of(), 0, 0);

        public Plan {
            known = List.copyOf(known);
        }

        public int total(LabRules rules) {
            return CALM + rules.settings().variations() * known.size() + stories;
        }
    }

    private final LabRules rules;
    private final LabProcess program;
    private final Plan plan;
    private final IntConsumer progress;
    private final Map<String, Double> habits = new TreeMap<>();
    private final ProbeGenerator generator;
    private final List<Probe> probes = new ArrayList<>();
    private final List<ProbeGenerator.Merge> merges = new ArrayList<>();
    private Optional<SimulatedRun> simplest = Optional.empty();
    private int passed;
    private int undecided;
    private boolean tooSlow;

    /// @param progress gets the number of stories that have passed
    public FailureSearch(LabRules rules, LabProcess program, Plan plan, IntConsumer progress) {
        this.rules = rules;
        this.program = program;
        this.plan = plan;
        this.progress = progress;
        this.generator = new ProbeGenerator(rules, random(0, CALM));
    }

    /// The number of stories that passed before the first failure.
    public int passed() {
        return simplest.isPresent() ? Math.min(passed, plan.total(rules) - 1) : passed;
    }

    /// The number of passed stories on which a checker gave up.
    public int undecided() {
        return undecided;
    }

    /// Whether it stopped early, because the program takes too long.
    public boolean wasTooSlow() {
        return tooSlow;
    }

    /// Runs the search, and returns the simplest of the first failing runs.
    public Optional<SimulatedRun> run()
            throws IOException, InterruptedException, CodeRejectedException, LabProcess.Halted {
        var calm = new ArrayList<SimulatedRun>();
        play(CALM, this::calm, run -> {
            ended(run);
            calm.add(run);
        });
        play(rules.settings().variations() * plan.known().size(), this::varied, this::ended);
        int before = passed;
        play(plan.stories(), this::atRandom, run -> {
            ended(run);
            if (simplest.isEmpty() && probes.size() * PROBED < passed - before) {
                generator.repeating(run).ifPresent(probes::add);
            }
            generator.largestMerge(run).ifPresent(merges::add);
        });
        if (plan.stories() > 0 && simplest.isEmpty() && !tooSlow) {
            long budget = Math.max(BEYOND_MIN, program.effort() / BEYOND_SHARE);
            probes.addAll(generator.interrupting(merges));
            calm.stream()
                    .min(Comparator.comparingInt(
                                    (SimulatedRun it) -> it.faults().size())
                            .thenComparingInt(it -> -it.now()))
                    .ifPresent(run -> rules.extremes(run).stream()
                            .filter(it -> rules.isFair(it.story()))
                            .forEach(probes::add));
            probe(probes, Long.MAX_VALUE);
            probe(generator.beyond(program.constants()), program.effort() + budget);
            bursts(budget);
        }
        return simplest;
    }

    /// Starts stories with bursts until the budget is spent. Those in progress get as much again.
    private void bursts(long budget) throws IOException, InterruptedException, CodeRejectedException {
        long end = program.effort() + budget;
        var bursts = new BurstGenerator(rules, plan.known(), program.constants(), habits, random(0, CALM + 1));
        while (simplest.isEmpty() && program.effort() < end) {
            List<BurstGenerator.Burst> wave = bursts.next();
            BooleanSupplier givesUp = () -> simplest.isPresent() || program.effort() > end + budget;
            if (wave.isEmpty()
                    || !probe(wave.size(), it -> wave.get(it).start(rules).givingUpIf(givesUp))) {
                return;
            }
        }
    }

    /// Plays probes side by side, so that the short ones finish first. They can be far longer than the stories that
    /// the simulation's limits are made for, so running into one of those isn't a mistake.
    private void probe(List<Probe> all, long effortMax)
            throws IOException, InterruptedException, CodeRejectedException {
        BooleanSupplier givesUp = () -> simplest.isPresent() || program.effort() > effortMax;
        probe(all.size(), number -> SimulatedRun.of(rules, all.get(number)).givingUpIf(givesUp));
    }

    /// Returns whether the program survived.
    private boolean probe(int count, IntFunction<SimulatedRun> each)
            throws IOException, InterruptedException, CodeRejectedException {
        try {
            play(count, each, run -> {
                if (!run.isExhausted() && run.mistake().isPresent()) {
                    simplest = Optional.of(run);
                }
            });
            return true;
        } catch (LabProcess.Halted _) {
            return false; // time and memory are such limits, too
        }
    }

    /// Plays `count` runs. After a failure, those in progress still finish, because a simpler one shrinks faster.
    private void play(int count, IntFunction<SimulatedRun> each, Consumer<SimulatedRun> ended)
            throws IOException, InterruptedException, CodeRejectedException, LabProcess.Halted {
        Iterator<SimulatedRun> runs = new Iterator<>() {
            private int number;

            @Override
            public boolean hasNext() {
                return number < count && simplest.isEmpty() && !tooSlow;
            }

            @Override
            public SimulatedRun next() {
                return each.apply(number++);
            }
        };
        try {
            program.play(runs, ended);
        } catch (LabProcess.Halted halted) {
            if (simplest.isEmpty()) { // otherwise, we already know a mistake
                throw halted;
            }
        }
    }

    private void ended(SimulatedRun run) {
        if (run.mistake().isPresent()) {
            simplest = simplest.filter(best -> size(best) <= size(run)).or(() -> Optional.of(run));
        } else if (simplest.isEmpty()) {
            if (passed < CALM) {
                run.actionCounts().forEach((kind, times) -> habits.merge(kind, (double) times / CALM, Double::sum));
            }
            undecided += run.isUndecided() ? 1 : 0;
            if (++passed % 16 == 0) {
                progress.accept(passed);
                tooSlow = program.cpu().compareTo(CPU_MAX.multipliedBy(1 + plan.total(rules) / 1_000)) > 0;
            }
        }
    }

    private static int size(SimulatedRun run) {
        return run.story().requests().size() + 2 * run.faults().size();
    }

    private SimulatedRun calm(int number) {
        return SimulatedRun.of(rules, rules.story(random(0, number), LabRules.SIZE_MIN + number));
    }

    /// Returns each known story unchanged, and then variations. Half of them get one or two more faults.
    private SimulatedRun varied(int number) {
        Story known = plan.known().get(number % plan.known().size());
        int round = number / plan.known().size();
        StoryRandom random = random(1, number);
        Story story = round == 0 ? known : StoryMutator.of(known, random);
        return round % 2 == 0
                ? SimulatedRun.of(rules, story)
                : SimulatedRun.of(rules, story, new RandomFaultInjector(rules, random, 1 + random.nextInt(2), habits));
    }

    private SimulatedRun atRandom(int number) {
        StoryRandom random = random(2, number);
        Story story = rules.story(random, LabRules.SIZE_MIN + number % LabRules.SIZES);
        Optional<Consumer<StoryScript>> director = rules.director(random);
        if (director.isPresent()) {
            var little = new RandomFaultInjector(rules, random, random.oneIn(3) ? 2 : 0, habits);
            return SimulatedRun.directed(rules, story.servers(), story.seed(), little, director.get());
        }
        var chaos = new RandomFaultInjector(rules, random, 1 + random.nextInt(8), habits);
        return SimulatedRun.of(rules, chaos.prepared(story), chaos);
    }

    /// Scrambles the seed, because adjacent seeds give nearly the same first numbers.
    private StoryRandom random(int part, int number) {
        return new StoryRandom(((plan.order() * 3 + part) * 1_000_003 + number) * 0x9E3779B97F4A7C15L >>> 16);
    }
}
