import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int MESSAGES_MAX = 100_000;
    private static final int LIMIT_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one message fills the batch", ints(1), 1);
        suite.edge("everything fits with room to spare", ints(1, 2), 9);
        suite.edge("everything fits exactly", ints(2, 3), 5);
        suite.edge("one over the limit", ints(3, 3), 5);
        suite.edge("no two messages fit together", ints(3, 3, 3), 5);
        suite.edge("every batch is full", ints(2, 3, 4, 1, 5), 5);
        suite.edge("another order would need fewer batches", ints(1, 5, 1, 5, 1), 5);
        suite.edge(
                "the total exceeds 32 bits",
                ints(LIMIT_MAX, LIMIT_MAX, LIMIT_MAX, 1, LIMIT_MAX - 1),
                LIMIT_MAX);
        suite.random(
                "small messages", 50, r -> input(r.ints(r.between(2, 10), 1, 5), r.between(5, 10)));
        suite.random(
                "large messages",
                30,
                r -> input(r.ints(r.between(5, 14), 1, LIMIT_MAX / 2), LIMIT_MAX));
        suite.scale(
                "small batches", sizesUpTo(MESSAGES_MAX), (r, n) -> input(r.ints(n, 1, 100), 150));
        suite.scale(
                "large batches",
                sizesUpTo(MESSAGES_MAX),
                (r, n) -> input(r.ints(n, 1, 100), 100 + 20 * n));
    }

    static void valid(int[] sizes, int limit) {
        require(
                sizes.length >= 1 && sizes.length <= MESSAGES_MAX,
                "there are 1 to 100,000 messages");
        require(limit >= 1 && limit <= LIMIT_MAX, "limit is between 1 and 1,000,000,000");
        requireAll(sizes, 1, limit, "sizes");
    }
}
