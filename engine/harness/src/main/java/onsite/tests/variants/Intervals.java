package onsite.tests.variants;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/// Variants of an interval list within the same range: nested, disjoint, overlapping, and sorted.
final class Intervals {
    private interface Row {
        /// @return start and end, as indices into `2 * count` ascending points
        int[] at(int i, int count);
    }

    private Intervals() {}

    static List<Variant<int[][]>> all() {
        return List.of(
                shape("each inside the one before", (i, n) -> new int[] {i, 2 * n - 1 - i}),
                shape("all overlap, the last to start first", (i, n) -> new int[] {n - 1 - i, 2 * n - 1 - i}),
                shape("none overlap, the last to start first", (i, n) ->
                        new int[] {2 * (n - 1 - i), 2 * (n - 1 - i) + 1}),
                shape("each overlaps the next", (i, n) ->
                        new int[] {i == 0 ? 0 : 2 * i - 1, Math.min(2 * n - 1, 2 * i + 2)}),
                shape("none overlap", (i, n) -> new int[] {2 * i, 2 * i + 1}),
                new Variant<>("in ascending order", rows -> sorted(rows)),
                new Variant<>("in descending order", rows -> {
                    int[][] sorted = sorted(rows);
                    Collections.reverse(Arrays.asList(sorted));
                    return sorted;
                }));
    }

    private static Variant<int[][]> shape(String name, Row row) {
        return new Variant<>(name, rows -> shaped(rows, row));
    }

    private static int[][] shaped(int[][] rows, Row row) {
        if (rows.length < 2) {
            throw new Variant.Misfit("fewer than two intervals have no shape");
        }
        int low = Integer.MAX_VALUE;
        int high = Integer.MIN_VALUE;
        for (int[] each : rows) {
            low = Math.min(low, each[0]);
            high = Math.max(high, each[1]);
        }
        long step = ((long) high - low) / (2L * rows.length - 1);
        if (step == 0) {
            throw new Variant.Misfit("the range is too small for so many intervals");
        }
        int[][] shaped = new int[rows.length][];
        for (int i = 0; i < rows.length; i++) {
            int[] places = row.at(i, rows.length);
            shaped[i] = rows[i].clone();
            shaped[i][0] = (int) (low + step * places[0]);
            shaped[i][1] = (int) (low + step * places[1]);
        }
        return shaped;
    }

    private static int[][] sorted(int[][] rows) {
        int[][] sorted = rows.clone();
        Arrays.sort(sorted, Arrays::compare);
        return sorted;
    }
}
