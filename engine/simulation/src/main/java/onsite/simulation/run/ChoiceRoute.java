package onsite.simulation.run;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses exactly one of several calls.
final class ChoiceRoute extends Route {
    private final SimulationState world;
    private final CallRoute[] links;
    private final boolean leastBusy;

    ChoiceRoute(SimulationState world, CallRoute[] links, boolean leastBusy) {
        super(Stream.of(links).allMatch(link -> link.parallel));
        this.world = world;
        this.links = links;
        this.leastBusy = leastBusy;
    }

    @Override
    @Nullable
    CallRoute choose(Request request) {
        CallRoute chosen = leastBusy ? leastBusy() : byShare();
        return chosen.isFor(request) ? chosen : null;
    }

    private CallRoute byShare() {
        double left = world.random.nextDouble();
        for (CallRoute link : links) {
            left -= link.share;
            if (left < 0) {
                return link;
            }
        }
        return links[links.length - 1];
    }

    /// Starts at a random one, so that the first doesn't get everything while all are idle.
    private CallRoute leastBusy() {
        int first = world.random.nextInt(links.length);
        CallRoute best = links[first];
        for (int i = 1; i < links.length; i++) {
            CallRoute link = links[(first + i) % links.length];
            if (link.to.requests() < best.to.requests()) {
                best = link;
            }
        }
        return best;
    }
}
