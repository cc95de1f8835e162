package onsite.systems.blocks.spatial;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Finds the nearest points with an ordinary database index.
///
/// Halve the world again and again, west or east, south or north, and write down one bit each time.
/// Points in the same cell then share their first bits, so every cell is a range of numbers, and an
/// index on that number finds what's inside. Redis does the same for `GEOSEARCH`.
///
/// The catch: your nearest neighbor may live just across the boundary of your cell, with a
/// completely different number. So we look at the eight cells around it, too, and if we can't be
/// sure that nobody outside is closer, we start again with cells twice as wide. The result is
/// exact. In a crowded city, that costs a query or two of nine ranges; in a desert, up to 17.
public final class Geohash {
    /// The range of geohashes in a cell.
    ///
    /// @param last inclusive
    public record Range(long first, long last) {}

    /// Cells of about 600 by 300 meters at the equator.
    public static final int SMALL = 16;

    /// One cell: the whole world.
    public static final int WORLD = 0;

    private static final int BITS = 26; // for each axis, so that the number has 52

    private Geohash() {}

    /// The geohash to store and index.
    public static long of(Position position) {
        long cells = 1L << BITS;
        long x = (long) ((position.lon() + 180) / 360 * cells) % cells; // 180° is -180°
        long y = Math.min(cells - 1, (long) ((position.lat() + 90) / 180 * cells));
        return interleave(x, y);
    }

    /// The cell around a position, and the cells around that one.
    ///
    /// @param level how often to halve the world on each axis, from 0 to 26
    public static List<Range> around(Position position, int level) {
        long size = 1L << 2 * (BITS - level);
        long cells = 1L << level;
        long here = of(position);
        long x = axis(here) >> BITS - level;
        long y = axis(here >> 1) >> BITS - level;
        return IntStream.range(0, 9)
                .filter(i -> y + i / 3 - 1 >= 0 && y + i / 3 - 1 < cells) // nothing beyond a pole
                .mapToLong(i -> interleave(Math.floorMod(x + i % 3 - 1, cells), y + i / 3 - 1))
                .distinct() // a world of one or two cells is its own neighbor
                .mapToObj(cell -> new Range(cell * size, (cell + 1) * size - 1))
                .toList();
    }

    /// Returns the nearest points, the closest first.
    ///
    /// @param level where to begin: [#SMALL], unless you want to see what a bad index costs
    /// @param load finds everything in some ranges
    public static <T> List<T> nearest(
            Position center,
            int limit,
            int level,
            Function<T, Position> position,
            Function<List<Range>, List<T>> load) {
        // Sorting compares each point many times, so compute its distance only once.
        record Near<P>(P point, double meters) {}
        var found = load.apply(around(center, level)).stream()
                .map(each -> new Near<>(each, center.metersTo(position.apply(each))))
                .sorted(Comparator.comparingDouble(Near::meters))
                .limit(limit)
                .toList();
        boolean sure =
                level == WORLD || found.size() >= limit && found.getLast().meters() < metersToBorder(center, level);
        return sure ? found.stream().map(Near::point).toList() : nearest(center, limit, level - 1, position, load);
    }

    /// Everything outside of [#around] is at least this far away: a cell's height, or its width,
    /// which shrinks toward the poles.
    private static double metersToBorder(Position center, int level) {
        double height = Math.PI / (1L << level);
        double width = Math.asin(Math.cos(Math.toRadians(center.lat())) * Math.sin(2 * height));
        return Position.EARTH_RADIUS_METERS * Math.min(height, width);
    }

    private static long interleave(long x, long y) {
        long bits = 0;
        for (int i = 0; i < BITS; i++) {
            bits |= (x >> i & 1) << 2 * i | (y >> i & 1) << 2 * i + 1;
        }
        return bits;
    }

    private static long axis(long bits) {
        long every = 0;
        for (int i = 0; i < BITS; i++) {
            every |= (bits >> 2 * i & 1) << i;
        }
        return every;
    }
}
