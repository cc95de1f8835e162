import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

/// Scale tests keep 100 files and vary the capacity: n is files times capacity.
public final class Tests implements TestSuite {
    private static final int FILES_MAX = 100;
    private static final int SIZE_MAX = 1_000;
    private static final int CAPACITY_MAX = 5_000;

    @Override
    public void define(Suite suite) {
        suite.edge("the smallest file and disk", ints(1), 1);
        suite.edge("one file that fits exactly", ints(5), 5);
        suite.edge("one file that is just too large", ints(6), 5);
        suite.edge("one file that would fit twice", ints(3), 7);
        suite.edge("all files fit", ints(4, 1, 2), 20);
        suite.edge("equal files, one too many", ints(4, 4, 4), 11);
        suite.edge("the largest file blocks a better pair", ints(7, 5, 5), 10);
        suite.edge("the smallest file blocks a better one", ints(2, 9), 10);
        suite.edge("the best files aren't neighbors", ints(2, 4, 7, 11), 9);
        suite.edge("the largest file and disk", ints(SIZE_MAX, 999, SIZE_MAX), CAPACITY_MAX);
        suite.random("small files", 60, r -> disk(r, r.between(1, 7), 1, 12));
        suite.random("large files", 40, r -> disk(r, r.between(4, 10), 1, SIZE_MAX));
        suite.random("files of similar sizes", 20, r -> disk(r, r.between(8, 14), 70, 99));
        suite.scale("the disk is never quite full", sizesUpTo(500_000), Tests::oddCapacity);
        suite.extreme("many large files", Rand.seeded(1).ints(FILES_MAX, 850, 950), CAPACITY_MAX);
        suite.extreme("every file is needed", Rand.seeded(2).ints(FILES_MAX, 1, 50), CAPACITY_MAX);
    }

    private static Input disk(Rand r, int files, int low, int high) {
        int[] sizes = r.ints(files, low, high);
        int total = Arrays.stream(sizes).sum();
        return input(sizes, r.between(1, Math.min(total + 1, CAPACITY_MAX)));
    }

    /// Even sizes and an odd capacity, so a search can't stop early at a full disk.
    private static Input oddCapacity(Rand r, int n) {
        int capacity = n / FILES_MAX / 2 * 2 - 1;
        int[] halves = r.ints(FILES_MAX, 1, capacity / 40 + 2);
        return input(Arrays.stream(halves).map(half -> 2 * half).toArray(), capacity);
    }

    static void valid(int[] sizes, int capacity) {
        require(sizes.length >= 1 && sizes.length <= FILES_MAX, "sizes has 1 to 100 numbers");
        requireAll(sizes, 1, SIZE_MAX, "sizes");
        require(capacity >= 1 && capacity <= CAPACITY_MAX, "capacity is between 1 and 5,000");
    }
}
