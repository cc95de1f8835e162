package onsite.simulation.run;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses exactly one of several calls.
final class Fork extends Route {
    private final World world;
    private final Link[] links;
    private final boolean leastBusy;

    Fork(World world, Link[] links, boolean leastBusy) {
        super(Stream.of(links).allMatch(link -> link.parallel));
        this.world = world;
        this.links = links;
        this.leastBusy = leastBusy;
    }

    @Override
    @Nullable
    Link choose(Request request) {
        Link chosen = leastBusy ? leastBusy() : byShare();
        return chosen.isFor(request) ? chosen : null;
    }

    private Link byShare() {
        double left = world.random.nextDouble();
        for (Link link : links) {
            left -= link.share;
            if (left < 0) {
                return link;
            }
        }
        return links[links.length - 1];
    }

    /// Starts at a random one, so that the first doesn't get everything while all are idle.
    private Link leastBusy() {
        int first = world.random.nextInt(links.length);
        Link best = links[first];
        for (int i = 1; i < links.length; i++) {
            Link link = links[(first + i) % links.length];
            if (link.to.requests() < best.to.requests()) {
                best = link;
            }
        }
        return best;
    }
}
