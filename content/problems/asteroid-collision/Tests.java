import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int COUNT_MAX = 200_000;
    private static final int SIZE_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one asteroid to the right", ints(5));
        suite.edge("one asteroid to the left", ints(-5));
        suite.edge("toward each other, the right-moving one is larger", ints(5, -3));
        suite.edge("toward each other, the left-moving one is larger", ints(3, -5));
        suite.edge("toward each other, the same size", ints(5, -5));
        suite.edge("away from each other", ints(-5, 5));
        suite.edge("away from each other, different sizes", ints(-2, 3, 1));
        suite.edge("all to the right", ints(3, 1, 2));
        suite.edge("all to the left", ints(-3, -1, -2));
        suite.edge("one destroys all others from the right", ints(1, 2, 3, 4, -9));
        suite.edge("one destroys all others from the left", ints(9, -4, -3, -2, -1));
        suite.edge("one destroys some and is stopped", ints(7, 1, 2, 3, -5));
        suite.edge("one destroys some and hits one of its size", ints(5, 1, 2, -5));
        suite.edge("the winner isn't damaged", ints(5, -4, -4, -4));
        suite.edge("the winner isn't damaged on its way to the left", ints(4, 4, 4, -5));
        suite.edge("the last one doesn't survive, the one before does", ints(-1, 5, -5));
        suite.edge("pairs that destroy each other", ints(1, -1, 2, -2, 3, -3));
        suite.edge("everything explodes", ints(1, 2, 3, -3, -2, -1));
        suite.edge("a new one arrives after the others are gone", ints(2, -2, 7, -3));
        suite.edge("the largest asteroids", ints(SIZE_MAX, -SIZE_MAX, SIZE_MAX, -1));
        suite.edge(
                "large sizes that differ by 1",
                ints(SIZE_MAX - 1, -SIZE_MAX, SIZE_MAX, 1 - SIZE_MAX));
        suite.random("few sizes", 60, r -> belt(r, r.between(1, 8), 3));
        suite.random("more asteroids", 30, r -> belt(r, r.between(15, 60), 20));
        suite.random("many asteroids of two sizes", 30, r -> belt(r, r.between(20, 60), 2));
        suite.scale(
                "two fronts destroy each other",
                including(10_000, sizesUpTo(COUNT_MAX)),
                (r, n) -> twoFronts(n));
        suite.scale(
                "the last one destroys all others",
                including(10_000, sizesUpTo(COUNT_MAX)),
                Tests::lastOneWins);
        suite.scale("both directions mixed", sizesUpTo(COUNT_MAX), (r, n) -> belt(r, n, SIZE_MAX));
        suite.extreme(
                "many equal asteroids, and almost all survive", runs(-1, 66_000, 1, 66_000, -1));
        suite.extreme(
                "two fronts of equal asteroids, and one is left", runs(1, 70_000, -1, 69_998, -1));
        suite.extreme(
                "10,000 asteroids of one size, and only two collide",
                runs(-1, 5_000, 1, 4_999, -1));
        suite.extreme("5,000 asteroids meet 4,999 of the same size", runs(1, 5_000, -1, 4_998, -1));
    }

    private static Input belt(Rand r, int n, int sizeMax) {
        int[] asteroids = r.ints(n, 1, sizeMax);
        Arrays.setAll(asteroids, i -> r.chance(0.5) ? -asteroids[i] : asteroids[i]);
        return input(asteroids);
    }

    /// The first half flies to the right, and the second half to the left. The largest ones meet
    /// first.
    private static Input twoFronts(int n) {
        int[] asteroids = new int[n];
        for (int i = 0; i < n / 2; i++) {
            asteroids[i] = i % 1_000 + 1;
            asteroids[n - 1 - i] = -asteroids[i];
        }
        return input(asteroids);
    }

    private static Input lastOneWins(Rand r, int n) {
        int[] asteroids = r.ints(n, 1, 999);
        asteroids[n - 1] = -1_000;
        return input(asteroids);
    }

    private static int[] runs(int first, int firstCount, int second, int secondCount, int last) {
        int[] asteroids = new int[firstCount + secondCount + 1];
        Arrays.setAll(asteroids, i -> i < firstCount ? first : second);
        asteroids[asteroids.length - 1] = last;
        return asteroids;
    }

    static void valid(int[] asteroids) {
        require(
                asteroids.length >= 1 && asteroids.length <= COUNT_MAX,
                "there are 1 to 200,000 asteroids, not " + asteroids.length);
        requireAll(asteroids, -SIZE_MAX, SIZE_MAX, "asteroids");
        require(Arrays.stream(asteroids).allMatch(size -> size != 0), "no asteroid has size 0");
    }

    static void known(int[] asteroids) {
        require(asteroids.length <= 10_000, "What if there are 200,000 asteroids?");
        require(allBetween(asteroids, -1_000, 1_000), "What if the sizes go up to a billion?");
        require(asteroids.length >= 2, "What if there's only one asteroid?");
    }
}
