import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int CARS_MAX = 100_000;
    private static final int TARGET_MAX = 1_000_000;
    private static final int SPEED_MAX = 1_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single car", 10, ints(3), ints(2));
        suite.edge("a single car arrives within the first hour", 10, ints(9), ints(5));
        suite.edge("equal speeds", 10, ints(0, 2, 4), ints(1, 1, 1));
        suite.edge("the car in front is faster", 10, ints(5, 0), ints(9, 1));
        suite.edge("the car behind catches up", 10, ints(5, 0), ints(1, 9));
        suite.edge("the car behind is faster, but too far away", 10, ints(8, 0), ints(1, 2));
        suite.edge("two cars meet just before the target", 100, ints(50, 0), ints(10, 21));
        suite.edge("two cars miss each other by a little", 100, ints(50, 0), ints(10, 19));
        suite.edge("the car in front comes last in the array", 10, ints(0, 5), ints(9, 1));
        suite.edge("neither sorted by position nor by speed", 20, ints(4, 15, 9), ints(8, 1, 6));
        suite.edge(
                "a car catches up with one that's held up itself",
                100,
                ints(90, 50, 0),
                ints(1, 50, 20));
        suite.edge(
                "a fleet is slower than the car behind it expects",
                12,
                ints(10, 8, 0, 5, 3),
                ints(2, 4, 1, 1, 3));
        suite.edge("the whole hours are equal, but not the times", 10, ints(4, 3), ints(4, 4));
        suite.edge("the times differ by less than an hour", 2, ints(1, 0), ints(3, 5));
        suite.edge("three cars arrive at the same time", 12, ints(9, 6, 0), ints(1, 2, 4));
        suite.edge("equal times that aren't whole hours", 14, ints(7, 0), ints(3, 6));
        suite.edge(
                "the times differ in the twelfth digit",
                TARGET_MAX,
                ints(2, 1),
                ints(999_999, SPEED_MAX));
        suite.edge("the shortest road", 1, ints(0), ints(SPEED_MAX));
        suite.edge("fifty cars arrive after exactly twenty minutes", together(1, 50));
        suite.edge("both cars need a 49th of an hour", 2, ints(1, 0), ints(49, 98));
        suite.edge("the longest possible times", TARGET_MAX, ints(1, 0), ints(1, 1));
        suite.edge("the shortest possible times", 2, ints(1, 0), ints(SPEED_MAX, SPEED_MAX));
        suite.edge("distance times speed is 2^32", 65_536, ints(65_535, 0), ints(65_536, 1));
        suite.random("few cars", 60, r -> cars(r, r.between(1, 6), r.between(6, 20), 6));
        suite.random("more cars", 30, r -> cars(r, r.between(10, 40), 200, 40));
        suite.random("cars meet exactly at the target", 60, Tests::tied);
        suite.random("almost equal times", 30, Tests::almostTied);
        suite.scale("any cars", sizesUpTo(100_000), (r, n) -> cars(r, n, TARGET_MAX, SPEED_MAX));
        suite.scale("nobody catches up", sizesUpTo(100_000), Tests::equalSpeeds);
        suite.extreme("one slow car holds up all others", behindOne(70_000));
    }

    private static Input cars(Rand r, int n, int target, int speedMax) {
        return input(target, r.distinctInts(n, 0, target - 1), r.ints(n, 1, speedMax));
    }

    private static Input equalSpeeds(Rand r, int n) {
        int[] speed = new int[n];
        Arrays.fill(speed, r.between(1, 100));
        return input(TARGET_MAX, r.distinctInts(n, 0, TARGET_MAX - 1), speed);
    }

    /// Every time is a third of an hour. Computed with more than one rounding, some of them differ.
    private static Input together(int nearest, int cars) {
        int[] position = new int[cars];
        Arrays.setAll(position, i -> TARGET_MAX - nearest - i);
        int[] speed = Arrays.stream(position).map(start -> 3 * (TARGET_MAX - start)).toArray();
        return input(TARGET_MAX, position, speed);
    }

    /// All distances and speeds are multiples of one pair.
    private static Input tied(Rand r) {
        int distance = r.between(1, r.pick(9, 99, 9_999));
        int kmh = r.between(1, r.pick(99, 9_999));
        int[] factors = r.distinctInts(r.between(2, 12), 1, 100);
        int target = 100 * distance;
        return input(
                target,
                Arrays.stream(factors).map(factor -> target - factor * distance).toArray(),
                Arrays.stream(factors).map(factor -> factor * kmh).toArray());
    }

    /// Each car needs about an hour for almost the whole road.
    private static Input almostTied(Rand r) {
        int[] position = r.distinctInts(r.between(2, 8), 2, 20);
        int[] speed = Arrays.stream(position).map(p -> TARGET_MAX - p + r.pick(-1, 1)).toArray();
        return input(TARGET_MAX, position, speed);
    }

    private static Input behindOne(int cars) {
        int[] position = new int[cars];
        Arrays.setAll(position, i -> i);
        int[] speed = Arrays.stream(position).map(p -> p == cars - 1 ? 1 : 9 - p % 8).toArray();
        return input(TARGET_MAX, position, speed);
    }

    static void valid(int target, int[] position, int[] speed) {
        require(
                target >= 1 && target <= TARGET_MAX,
                "target is between 1 and 1,000,000, not " + target);
        require(
                position.length >= 1 && position.length <= CARS_MAX,
                "there are 1 to 100,000 cars, not " + position.length);
        require(
                position.length == speed.length,
                "position and speed have the same length, not "
                        + position.length
                        + " and "
                        + speed.length);
        requireAll(position, 0, target - 1, "position");
        requireAll(speed, 1, SPEED_MAX, "speed");
        require(
                Arrays.stream(position).distinct().count() == position.length,
                "all cars start at different positions");
    }
}
