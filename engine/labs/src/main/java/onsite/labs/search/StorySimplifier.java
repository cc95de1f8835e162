package onsite.labs.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;

/// Generates simpler versions of a story for shrinking, the most aggressive first.
final class StorySimplifier {
    private static final int[] EARLIER = {3_000, 1_000, 700, 500, 300, 200, 100, 50}; // milliseconds
    private static final int SEEDS = 8;

    /// Above this size, it isn't worth trying to drop each pair of events, or to move each one.
    private static final int SHORT = 24;

    private StorySimplifier() {}

    /// Drops a half of the story, then a quarter, and so on (Zeller and Hildebrandt, "Simplifying and Isolating
    /// Failure-Inducing Input", 2002).
    static Stream<Story> fewer(Story story) {
        int size = story.size();
        return IntStream.iterate((size + 1) / 2, part -> part > 0, part -> part / 2)
                .boxed()
                .flatMap(part -> IntStream.iterate(0, from -> from < size, from -> from + part)
                        .mapToObj(from -> without(story, it -> it >= from && it < from + part)));
    }

    /// Sends requests straight to the right server, drops two events that depend on each other, or drops one and
    /// changes the seed.
    static Stream<Story> shorter(SimulatedRun run) {
        Story story = run.story();
        Story direct = atActualTimes(run);
        var stories = new ArrayList<>(List.of(direct));
        if (story.size() > SHORT) {
            return stories.stream();
        }
        for (int i = 0; i < story.requests().size(); i++) {
            stories.add(
                    story.with(replaced(story.requests(), i, direct.requests().get(i)), story.faults()));
        }
        for (int first : IntStream.range(0, story.size()).toArray()) {
            IntStream.range(first + 1, story.size())
                    .forEach(second -> stories.add(without(story, it -> it == first || it == second)));
        }
        for (int seed : IntStream.rangeClosed(1, SEEDS).toArray()) {
            IntStream.range(0, story.size())
                    .forEach(
                            gone -> stories.add(without(story, it -> it == gone).with(seed)));
        }
        return stories.stream();
    }

    /// Keeps the same events, but makes them earlier or shorter.
    static Stream<Story> milder(Story story) {
        List<ClientRequest> requests = story.requests();
        List<Fault> faults = story.faults();
        var stories = new ArrayList<Story>();
        if (story.size() > SHORT) {
            return Stream.of();
        }
        for (int by : EARLIER) {
            Stream.concat(
                            requests.stream().map(ClientRequest::at),
                            faults.stream().map(Fault::at))
                    .filter(from -> from > by)
                    .forEach(from -> stories.add(earlier(story, from, by)));
        }
        for (int i : IntStream.range(0, faults.size()).toArray()) {
            milder(faults.get(i)).forEach(it -> stories.add(story.with(requests, replaced(faults, i, it))));
        }
        for (int i = 0; i < requests.size(); i++) {
            ClientRequest each = requests.get(i);
            stories.add(
                    story.with(replaced(requests, i, each.by(requests.getFirst().client())), faults));
            for (int by : EARLIER) {
                stories.add(story.with(replaced(requests, i, each.at(each.at() - by)), faults));
            }
        }
        return stories.stream();
    }

    /// Pins each request to its actual time and server, which otherwise depend on the client's previous request and
    /// on refusals. Then one request can be dropped without changing the others.
    static Story atActualTimes(SimulatedRun run) {
        Map<ClientRequest, ClientRequest> actual = new HashMap<>();
        run.answers()
                .forEach(it -> actual.putIfAbsent(
                        it.request(), it.request().at(it.start()).to(it.server())));
        return run.story().map(it -> actual.getOrDefault(it, it), fault -> fault);
    }

    /// Moves everything that begins at `from` or later earlier.
    private static Story earlier(Story story, int from, int by) {
        return story.map(
                it -> it.at() < from ? it : it.at(it.at() - by), it -> it.at() < from ? it : it.at(it.at() - by));
    }

    private static Stream<Fault> milder(Fault fault) {
        Stream<Fault> weaker = switch (fault.kind()) {
            case CRASH -> Stream.of(fault.with(fault.amount(), 0), fault.with(Fault.AFTER_EVERYTHING, fault.kept()));
            case LATE, TWICE, SLOW_DISK, CLOCK -> less(fault.amount()).mapToObj(it -> fault.with(it, 0));
            case LOST, CUT, PAUSE, SAME_LUCK, FULL_DISK, TORN, REORDERED -> Stream.of();
        };
        if (fault.until() == Fault.FOREVER) {
            return weaker;
        }
        return Stream.concat(
                weaker,
                less(fault.until() - fault.at())
                        .boxed()
                        .flatMap(length -> Stream.of(
                                fault.during(fault.at(), fault.at() + length),
                                fault.during(fault.until() - length, fault.until()))));
    }

    private static IntStream less(int amount) {
        return IntStream.of(1, amount / 4, amount / 2, amount / 4 * 3)
                .filter(it -> it > 0)
                .distinct();
    }

    /// @param gone tests indices into the requests, faults and last requests, in this order
    static Story without(Story story, IntPredicate gone) {
        int faults = story.requests().size();
        int last = faults + story.faults().size();
        return new Story(
                story.servers(),
                story.seed(),
                kept(story.requests(), 0, gone),
                kept(story.faults(), faults, gone),
                kept(story.last(), last, gone));
    }

    private static <T> List<T> kept(List<T> all, int first, IntPredicate gone) {
        return IntStream.range(0, all.size())
                .filter(i -> !gone.test(first + i))
                .mapToObj(all::get)
                .toList();
    }

    private static <T> List<T> replaced(List<T> all, int place, T by) {
        var changed = new ArrayList<>(all);
        changed.set(place, by);
        return changed;
    }
}
