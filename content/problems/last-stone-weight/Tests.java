import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int STONES_MAX = 200_000;
    private static final int WEIGHT_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one stone of weight 1", ints(1));
        suite.edge("two different stones", ints(3, 8));
        suite.edge("two different stones, the heavier one first", ints(8, 3));
        suite.edge("three equal stones", ints(5, 5, 5));
        suite.edge("four equal stones", ints(5, 5, 5, 5));
        suite.edge("two pairs", ints(2, 7, 2, 7));
        suite.edge("the remainder is the heaviest again", ints(100, 3, 2, 1));
        suite.edge("the remainder is the lightest", ints(9, 8, 7, 6, 5));
        suite.edge("the remainder belongs in the middle", ints(10, 7, 5, 2, 1));
        suite.edge("the remainder breaks in the next round", ints(9, 5, 4));
        suite.edge("all break", ints(1, 2, 3, 4));
        suite.edge("the lightest first would give another result", ints(1, 1, 5));
        suite.edge("smashing them in another order would leave less", ints(5, 5, 4, 3, 3));
        suite.edge("ascending weights", ints(1, 2, 4, 8, 16, 32));
        suite.edge("the heaviest stones", ints(WEIGHT_MAX, 1, WEIGHT_MAX, WEIGHT_MAX));
        suite.edge("three stones of 1,000", ints(1_000, 1, 1_000, 1_000));
        suite.edge(
                "Fibonacci weights", ints(1, 2, 3, 5, 8, 13, 21, 34, 55, 89, 144, 233, 377, 610));
        suite.edge("one heavy stone outlasts 300 light ones", oneHeavy(300, 3));
        suite.random("few light stones", 40, r -> input(r.ints(r.between(1, 8), 1, 9)));
        suite.random("more stones", 20, r -> input(r.ints(r.between(15, 60), 1, 100)));
        suite.random("heavy stones", 20, r -> input(r.ints(r.between(3, 30), 1, WEIGHT_MAX)));
        suite.random(
                "one heavy stone and equal light ones",
                15,
                r -> input(oneHeavy(r.between(10, 60), r.between(2, 40))));
        suite.random(
                "stones of almost 1,000", 15, r -> input(r.ints(r.between(7, 41), 990, 1_000)));
        suite.scale(
                "stones of any weight",
                including(30, sizesUpTo(STONES_MAX)),
                (r, n) -> input(r.ints(n, 1, 1_000)));
        suite.scale(
                "stones of similar weight",
                including(30, sizesUpTo(STONES_MAX)),
                (r, n) -> input(r.ints(n, 500, 1_000)));
        suite.extreme("65,536 equal stones and a heavy one", oneHeavy(65_536, 7));
        suite.extreme("one heavy stone outlasts 29 light ones", oneHeavy(29, 3));
    }

    private static int[] oneHeavy(int others, int weight) {
        int[] stones = new int[others + 1];
        Arrays.fill(stones, weight);
        stones[others] = 1_000;
        return stones;
    }

    static void valid(int[] stones) {
        require(
                stones.length >= 1 && stones.length <= STONES_MAX,
                "there are 1 to 200,000 stones, not " + stones.length);
        requireAll(stones, 1, WEIGHT_MAX, "stones");
    }

    static void known(int[] stones) {
        require(stones.length <= 30, "What if there are 200,000 stones?");
        require(
                Arrays.stream(stones).allMatch(weight -> weight <= 1_000),
                "What if a stone can weigh a billion?");
    }
}
