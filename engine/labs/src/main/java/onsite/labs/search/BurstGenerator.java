package onsite.labs.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.RandomFaultInjector;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates ordinary stories with a [burst][LabRules#burst] in them that goes just past a number in the program.
///
/// A window, a batch or a cap only breaks when a fault meets it. Known and random stories supply the faults, so nobody
/// has to think of each combination.
final class BurstGenerator {
    /// Ordinary stories exceed smaller numbers, and larger ones cost more than a search has.
    private static final int COUNT_MIN = 4;

    private static final int COUNT_MAX = 2_048;
    /// Tried for every program: counters get a second and a third digit, and small batches fill up.
    private static final List<Integer> ALWAYS = List.of(20, 100);
    /// A wave ends once it has this many requests.
    private static final int WAVE_REQUESTS = 600;
    /// A number is dropped after this many stories in a row that the statement doesn't allow.
    private static final int TRIES = 16;

    record Burst(Story story, Optional<RandomFaultInjector> chaos) {
        SimulatedRun start(LabRules rules) {
            return chaos.map(it -> SimulatedRun.of(rules, story, it)).orElseGet(() -> SimulatedRun.of(rules, story));
        }
    }

    private final LabRules rules;
    private final List<Story> known;
    private final Map<String, Double> habits;
    private final StoryRandom random;
    /// The requests so far for each number. All get the same share.
    private final Map<Integer, Integer> spent = new TreeMap<>();

    BurstGenerator(
            LabRules rules,
            List<Story> known,
            List<Integer> constants,
            Map<String, Double> habits,
            StoryRandom random) {
        this.rules = rules;
        this.known = known;
        this.habits = habits;
        this.random = random;
        Stream.concat(ALWAYS.stream(), constants.stream())
                .filter(it -> it >= COUNT_MIN && it <= COUNT_MAX)
                .forEach(it -> spent.put(it, it));
    }

    /// Returns the next stories to play side by side; none if the lab has no bursts.
    List<Burst> next() {
        var wave = new ArrayList<Burst>();
        int requests = 0;
        while (requests < WAVE_REQUESTS && !spent.isEmpty()) {
            int limit = Collections.min(spent.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            Optional<Burst> burst = Stream.generate(() -> past(limit))
                    .limit(TRIES)
                    .flatMap(Optional::stream)
                    .findFirst();
            if (burst.isEmpty()) {
                spent.remove(limit);
            } else {
                wave.add(burst.get());
                requests += burst.get().story().size();
                spent.merge(limit, burst.get().story().size(), Integer::sum);
            }
        }
        return wave;
    }

    private Optional<Burst> past(int limit) {
        Story story = !known.isEmpty() && random.nextBoolean()
                ? random.pick(known)
                : rules.story(random, LabRules.SIZE_MIN + random.nextInt(LabRules.SIZES));
        List<Integer> times = Stream.concat(
                        story.requests().stream().map(ClientRequest::at),
                        story.faults().stream().flatMap(it -> Stream.of(it.at(), it.until())))
                .filter(it -> it != Fault.FOREVER)
                .toList();
        int at = Math.max(1, (times.isEmpty() ? 0 : random.pick(times)) + random.logUniform(1, 100) - 1);
        int count = random.oneIn(4) ? 2 * limit + 2 : limit + random.nextInt(3);
        return rules.burst(story, at, count, random).filter(rules::isFair).map(it -> new Burst(it, chaos(it)));
    }

    /// Half of the stories get more faults, from one of their requests on.
    private Optional<RandomFaultInjector> chaos(Story story) {
        return random.nextBoolean() || story.requests().isEmpty()
                ? Optional.empty()
                : Optional.of(new RandomFaultInjector(rules, random, 1 + random.nextInt(4), habits)
                        .startingAt(random.pick(story.requests()).at()));
    }
}
