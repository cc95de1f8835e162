package onsite.simulation.run;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses exactly one of several calls.
final class RandomBranchStep extends DownstreamStep {
    private final SimulationState world;
    private final DownstreamCallStep[] links;
    private final boolean leastBusy;

    RandomBranchStep(SimulationState world, DownstreamCallStep[] links, boolean leastBusy) {
        super(Stream.of(links).allMatch(link -> link.parallel));
        this.world = world;
        this.links = links;
        this.leastBusy = leastBusy;
    }

    @Override
    @Nullable
    DownstreamCallStep choose(Request request) {
        DownstreamCallStep chosen = leastBusy ? leastBusy() : byShare();
        return chosen.isFor(request) ? chosen : null;
    }

    private DownstreamCallStep byShare() {
        double left = world.random.nextDouble();
        for (DownstreamCallStep link : links) {
            left -= link.share;
            if (left < 0) {
                return link;
            }
        }
        return links[links.length - 1];
    }

    /// Starts at a random one, so that the first doesn't get everything while all are idle.
    private DownstreamCallStep leastBusy() {
        int first = world.random.nextInt(links.length);
        DownstreamCallStep best = links[first];
        for (int i = 1; i < links.length; i++) {
            DownstreamCallStep link = links[(first + i) % links.length];
            if (link.to.requests() < best.to.requests()) {
                best = link;
            }
        }
        return best;
    }
}
