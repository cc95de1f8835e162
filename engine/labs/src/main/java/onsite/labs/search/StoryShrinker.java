package onsite.labs.search;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.labs.program.CodeRejectedException;
import onsite.labs.program.LabProcess;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;

/// Shrinks a failing story: tries several [StorySimplifier] ones at once, continues with the simplest that still fails,
/// and stops when none does.
///
/// The number of servers never shrinks. With fewer, code that waits for three of five would be stuck.
public final class StoryShrinker {
    private static final int AT_ONCE = 16;

    /// How hard a story is to read, most important criterion first.
    private record Cost(int things, int details, int messages, long time) implements Comparable<Cost> {
        private static final Comparator<Cost> ORDER = Comparator.comparingInt(Cost::things)
                .thenComparingInt(Cost::details)
                .thenComparingInt(Cost::messages)
                .thenComparingLong(Cost::time);

        static Cost of(SimulatedRun run) {
            Story story = run.story();
            List<ClientRequest> direct = StorySimplifier.atActualTimes(run).requests();
            long clients = story.requests().stream()
                    .map(ClientRequest::client)
                    .distinct()
                    .count();
            long detours = IntStream.range(0, direct.size())
                    .filter(i -> !story.requests().get(i).equals(direct.get(i)))
                    .count();
            long oddCrashes = story.faults().stream()
                    .filter(it -> it.kind() == Fault.Kind.CRASH)
                    .mapToLong(it -> Math.min(1, it.kept()) + (it.amount() == Fault.AFTER_EVERYTHING ? 0 : 1))
                    .sum();
            long troubled = story.faults().stream()
                    .mapToLong(it -> (long) it.until() - it.at() + (it.kind() == Fault.Kind.CRASH ? 0 : it.amount()))
                    .sum();
            return new Cost(
                    story.size() + story.faults().size(),
                    (int) (clients + detours + oddCrashes),
                    run.network().messages(),
                    (run.now() + troubled) / 50);
        }

        @Override
        public int compareTo(Cost other) {
            return ORDER.compare(this, other);
        }
    }

    private final LabRules rules;
    private final LabProcess program;
    private final Set<Story> tried = new HashSet<>();
    private final long callsMax;
    private SimulatedRun best;
    private Cost cost;

    private StoryShrinker(LabRules rules, LabProcess program, SimulatedRun failed) {
        this.rules = rules;
        this.program = program;
        this.callsMax = program.calls() + rules.settings().shrinkingCalls();
        this.best = failed;
        this.cost = new Cost(Integer.MAX_VALUE, 0, 0, 0);
    }

    /// @return a run that fails; its story is [SimulatedRun#recordedStory]
    public static SimulatedRun of(LabRules rules, LabProcess program, SimulatedRun failed)
            throws IOException, InterruptedException, CodeRejectedException {
        var shrinking = new StoryShrinker(rules, program, failed);
        try {
            shrinking.shrink();
        } catch (LabProcess.Halted _) {
            // A simpler story has an infinite loop. One bug at a time is enough.
        }
        return shrinking.best;
    }

    /// Drops everything planned for after the run's end. Needs no new run.
    public static Story untilItsEnd(SimulatedRun run) {
        return run.recordedStory().until(run.now());
    }

    private void shrink() throws IOException, InterruptedException, CodeRejectedException, LabProcess.Halted {
        var _ = improves(Stream.of(best.recordedStory(), untilItsEnd(best)));
        boolean improved = true;
        while (improved) {
            improved = improves(rules.shorter(best).stream())
                    || improves(StorySimplifier.fewer(best.recordedStory()))
                    || improves(StorySimplifier.shorter(best))
                    || improves(StorySimplifier.milder(best.recordedStory()));
        }
    }

    private boolean improves(Stream<Story> simpler)
            throws IOException, InterruptedException, CodeRejectedException, LabProcess.Halted {
        Cost before = cost;
        Iterator<Story> stories = simpler.iterator();
        while (stories.hasNext() && cost.equals(before) && program.calls() < callsMax) {
            var runs = new ArrayList<SimulatedRun>();
            while (stories.hasNext() && runs.size() < AT_ONCE) {
                Story story = stories.next();
                if (rules.isFair(story) && tried.add(story)) {
                    runs.add(SimulatedRun.of(rules, story));
                }
            }
            program.play(runs.iterator(), this::consider);
        }
        return !cost.equals(before);
    }

    private void consider(SimulatedRun run) {
        if (run.mistake().isPresent() && Cost.of(run).compareTo(cost) < 0) {
            best = run;
            cost = Cost.of(run);
        }
    }
}
