package onsite.labs.search;

import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import onsite.labs.program.Program;
import onsite.labs.program.Rejected;
import onsite.labs.world.Chaos;
import onsite.labs.world.Rules;
import onsite.labs.world.Run;
import onsite.labs.world.Script;
import onsite.labs.world.Story;

/// Searches for a failing run: first without faults, then with variations of known failing stories, and then at random.
public final class Search {
    /// The number of stories without injected faults.
    public static final int CALM = 12;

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

        public int total(Rules rules) {
            return CALM + rules.variations() * known.size() + stories;
        }
    }

    private final Rules rules;
    private final Program program;
    private final Plan plan;
    private final IntConsumer progress;
    private final Map<String, Double> habits = new TreeMap<>();
    private Optional<Run> simplest = Optional.empty();
    private int passed;
    private int undecided;
    private boolean tooSlow;

    /// @param progress gets the number of stories that have passed
    public Search(Rules rules, Program program, Plan plan, IntConsumer progress) {
        this.rules = rules;
        this.program = program;
        this.plan = plan;
        this.progress = progress;
    }

    /// The number of stories that passed before the first failure.
    public int passed() {
        return passed;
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
    public Optional<Run> run() throws IOException, InterruptedException, Rejected, Program.Halted {
        play(CALM, this::calm);
        play(rules.variations() * plan.known().size(), this::varied);
        play(plan.stories(), this::atRandom);
        return simplest;
    }

    /// Plays `count` runs. After a failure, those in progress still finish, because a simpler one shrinks faster.
    private void play(int count, IntFunction<Run> each)
            throws IOException, InterruptedException, Rejected, Program.Halted {
        Iterator<Run> runs = new Iterator<>() {
            private int number;

            @Override
            public boolean hasNext() {
                return number < count && simplest.isEmpty() && !tooSlow;
            }

            @Override
            public Run next() {
                return each.apply(number++);
            }
        };
        try {
            program.play(runs, this::ended);
        } catch (Program.Halted halted) {
            if (simplest.isEmpty()) { // otherwise, we already know a mistake
                throw halted;
            }
        }
    }

    private void ended(Run run) {
        if (run.mistake().isPresent()) {
            simplest = simplest.filter(best -> size(best) <= size(run)).or(() -> Optional.of(run));
        } else if (simplest.isEmpty()) {
            if (passed < CALM) {
                run.habits().forEach((kind, times) -> habits.merge(kind, (double) times / CALM, Double::sum));
            }
            undecided += run.isUndecided() ? 1 : 0;
            if (++passed % 16 == 0) {
                progress.accept(passed);
                tooSlow = program.cpu().compareTo(CPU_MAX.multipliedBy(1 + plan.total(rules) / 1_000)) > 0;
            }
        }
    }

    private static int size(Run run) {
        return run.story().requests().size() + 2 * run.faults().size();
    }

    private Run calm(int number) {
        return Run.of(rules, rules.story(random(0, number), 2 + number));
    }

    /// Returns each known story unchanged, and then variations. Half of them get one or two more faults.
    private Run varied(int number) {
        Story known = plan.known().get(number % plan.known().size());
        int round = number / plan.known().size();
        Random random = random(1, number);
        Story story = round == 0 ? known : Variations.of(known, random);
        return round % 2 == 0
                ? Run.of(rules, story)
                : Run.of(rules, story, new Chaos(rules, random, 1 + random.nextInt(2), habits));
    }

    private Run atRandom(int number) {
        Random random = random(2, number);
        Story story = rules.story(random, 2 + number % 12);
        Optional<Consumer<Script>> director = rules.director(random);
        if (director.isPresent()) {
            var little = new Chaos(rules, random, random.nextInt(3) == 0 ? 2 : 0, habits);
            return Run.directed(rules, story.servers(), story.seed(), little, director.get());
        }
        var chaos = new Chaos(rules, random, 1 + random.nextInt(8), habits);
        return Run.of(rules, chaos.prepared(story), chaos);
    }

    /// Scrambles the seed, because adjacent seeds give nearly the same first numbers.
    private Random random(int part, int number) {
        return new Random(((plan.order() * 3 + part) * 1_000_003 + number) * 0x9E3779B97F4A7C15L >>> 16);
    }
}
