import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int DAYS_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one day with a cheap ticket", ints(3), 5, 2);
        suite.edge("one day with a cheap pass", ints(7), 5, 2);
        suite.edge("a pass for a single day", ints(2, 9, 4, 9), 5, 1);
        suite.edge("a pass covers the trip exactly", ints(5, 5, 5), 9, 3);
        suite.edge("a pass is one day short", ints(5, 5, 5, 5), 9, 3);
        suite.edge("two passes in a row", ints(9, 9, 9, 9), 10, 2);
        suite.edge("a ticket between two passes", ints(9, 9, 1, 9, 9), 10, 2);
        suite.edge("the best single pass blocks two others", ints(7, 9, 9, 7), 10, 2);
        suite.edge("a pass costs as much as its tickets", ints(3, 3, 3), 6, 2);
        suite.edge("the longest and most expensive pass", ints(100, 100), 1_000, 30);
        suite.random("short trips", 60, r -> trip(r, r.between(1, 8), 9, r.between(1, 4)));
        suite.random("longer trips", 40, r -> trip(r, r.between(9, 16), 100, r.between(2, 6)));
        suite.random("long passes", 20, r -> trip(r, r.between(30, 50), 60, r.between(10, 30)));
        suite.scale("many days", sizesUpTo(DAYS_MAX), (r, n) -> input(r.ints(n, 1, 100), 150, 3));
        suite.extreme("the highest cost", Rand.seeded(1).ints(DAYS_MAX, 100, 100), 1_000, 2);
        suite.extreme("a year of monthly passes", Rand.seeded(2).ints(365, 1, 66), 1_000, 30);
    }

    /// A pass costs about as much as the tickets that it replaces.
    private static Input trip(Rand r, int days, int fareMax, int passDays) {
        int average = (fareMax + 1) * passDays / 2;
        return input(r.ints(days, 1, fareMax), r.between(average / 2, average + 2), passDays);
    }

    static void valid(int[] fares, int passPrice, int passDays) {
        require(fares.length >= 1 && fares.length <= DAYS_MAX, "fares has 1 to 10,000 numbers");
        requireAll(fares, 1, 100, "fares");
        require(passPrice >= 1 && passPrice <= 1_000, "passPrice is between 1 and 1,000");
        require(passDays >= 1 && passDays <= 30, "passDays is between 1 and 30");
    }
}
