package onsite.bench.blocks;

import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import onsite.systems.blocks.spatial.Geohash;
import onsite.systems.blocks.spatial.Position;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/// 10,000 drivers in a city. A sorted map stands in for the index of a database.
@State(Scope.Benchmark)
public class SpatialIndexBenchmark {
    private static final int DRIVERS = 10_000;
    private static final int NEAREST = 10;

    private final SplittableRandom random = new SplittableRandom(1);
    private final NavigableMap<Long, Position> drivers = new TreeMap<>();

    public SpatialIndexBenchmark() {
        while (drivers.size() < DRIVERS) {
            Position driver = somewhere();
            drivers.put(Geohash.of(driver), driver);
        }
    }

    private Position somewhere() {
        return new Position(random.nextDouble(52.4, 52.6), random.nextDouble(13.2, 13.6));
    }

    @Benchmark
    public List<Position> findTheNearestTen() {
        return Geohash.nearest(
                somewhere(),
                NEAREST,
                Geohash.SMALL,
                Function.identity(),
                ranges -> ranges.stream()
                        .map(range -> drivers.subMap(range.first(), true, range.last(), true))
                        .flatMap(square -> square.values().stream())
                        .toList());
    }

    @Benchmark
    public long numberAPlace() {
        return Geohash.of(somewhere());
    }
}
