package onsite.systems.blocks.spatial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeohashTest {
    private static final long SEED = 42;

    /// A city, the date line, both poles, and points all over the world.
    @ParameterizedTest
    @CsvSource({"52.5, 13.4, 0.2", "0, 180, 1", "-17, -180, 5", "90, 0, 3", "-89.9, 70, 2", "0, 0, 90"})
    @Tag("slow")
    void findsTheSamePointsAsABruteForceSearch(double lat, double lon, double size) {
        var random = new Random(SEED);
        var points =
                Stream.generate(() -> near(random, lat, lon, size)).limit(1_000).toList();
        var index = new TreeMap<Long, Position>();
        points.forEach(point -> index.put(Geohash.of(point), point));
        for (int i = 0; i < 100; i++) {
            Position center = near(random, lat, lon, size);
            int limit = 1 + random.nextInt(20);
            assertThat(Geohash.nearest(
                            center, limit, Geohash.SMALL, position -> position, cells -> inside(index, cells)))
                    .as("the %d points nearest to %s", limit, center)
                    .isEqualTo(points.stream()
                            .sorted(Comparator.comparingDouble(center::metersTo))
                            .limit(limit)
                            .toList());
        }
    }

    @Test
    void returnsEverythingIfThereIsTooLittle() {
        var only = List.of(new Position(-40, 170), new Position(60, -20));
        assertThat(Geohash.nearest(new Position(50, 0), 3, Geohash.SMALL, each -> each, _ -> only))
                .containsExactly(only.get(1), only.get(0));
    }

    @Test
    void measuresDistances() {
        var berlin = new Position(52.52, 13.405);
        assertThat(berlin.metersTo(new Position(48.8566, 2.3522))).isBetween(875_000.0, 880_000.0);
        assertThat(new Position(0, 180).metersTo(new Position(0, -180))).isLessThan(0.001);
    }

    private static Position near(Random random, double lat, double lon, double size) {
        double y = lat + (random.nextDouble() * 2 - 1) * size;
        double x = lon + (random.nextDouble() * 2 - 1) * size;
        return new Position(Math.abs(y) > 90 ? Math.signum(y) * 180 - y : y, Math.IEEEremainder(x, 360));
    }

    private static List<Position> inside(NavigableMap<Long, Position> index, List<Geohash.Range> cells) {
        return cells.stream()
                .flatMap(cell -> index.subMap(cell.first(), true, cell.last(), true).values().stream())
                .toList();
    }
}
