import java.time.*;
import java.util.*;

final class SpotAllocator {
    private final List<Spot> spots;

    SpotAllocator(List<Size> sizes) {
        spots = sizes.stream().map(Spot::new).toList();
    }

    Optional<Spot> allocate(Vehicle vehicle) {
        Optional<Spot> best = spots.stream().filter(it -> it.accepts(vehicle)).min(Comparator.comparing(Spot::size));
        best.ifPresent(Spot::take);
        return best;
    }
}
