import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int FILES_MAX = 200_000;
    private static final int SIZE_MAX = 10_000;
    private static final int NEEDED_MAX = 2_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one file is exactly enough", ints(1), 1);
        suite.edge("one file isn't enough", ints(1), 2);
        suite.edge("the largest file frees more than needed", ints(2, 9, 3), 4);
        suite.edge("every file has to go", ints(2, 1, 3), 6);
        suite.edge("one byte short", ints(2, 1, 3), 7);
        suite.edge("equal sizes", ints(4, 4, 4), 8);
        suite.edge("the largest files aren't neighbors", ints(5, 1, 1, 5), 10);
        suite.edge("the order as text differs", ints(9, 100, 20), 110);
        suite.edge("far too little", ints(SIZE_MAX, SIZE_MAX), NEEDED_MAX);
        suite.random(
                "small files", 50, r -> input(r.ints(r.between(2, 8), 1, 9), r.between(1, 30)));
        suite.random(
                "large files",
                30,
                r -> input(r.ints(r.between(6, 13), 1, SIZE_MAX), r.between(1, 50_000)));
        suite.scale(
                "most files have to go",
                sizesUpTo(FILES_MAX),
                (r, n) -> input(r.ints(n, 1, SIZE_MAX), n * 4_500));
        suite.extreme(
                "the most that can be freed",
                IntStream.range(0, FILES_MAX).map(i -> SIZE_MAX).toArray(),
                NEEDED_MAX);
    }

    static void valid(int[] sizes, int needed) {
        require(sizes.length >= 1 && sizes.length <= FILES_MAX, "there are 1 to 200,000 files");
        requireAll(sizes, 1, SIZE_MAX, "sizes");
        require(needed >= 1 && needed <= NEEDED_MAX, "needed is between 1 and 2,000,000,000");
    }
}
