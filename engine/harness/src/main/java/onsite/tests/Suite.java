package onsite.tests;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Collects the tests of a package, in execution order.
///
/// The statement's examples run first, and aren't listed here. Random and scale tests are seeded by their family's name
/// and their index in it, so adding a family doesn't change the others.
public final class Suite {
    private static final int TESTS_MAX = 2_000;

    private final List<TestInput> tests = new ArrayList<>();
    private final Set<String> families = new HashSet<>();
    private final Map<String, SizedGenerator> scales = new HashMap<>();
    private final List<Family> randomFamilies = new ArrayList<>();
    private final List<Family> scaleFamilies = new ArrayList<>();
    private final Map<String, Integer> secondLargest = new HashMap<>();
    private int fuzzed;

    /// One test. Its input is created on demand, so that large inputs are never in memory together.
    ///
    /// @param size n of a scale test, 0 otherwise
    public record TestInput(Kind kind, String name, int size, Supplier<Input> input) {}

    public enum Kind {
        EDGE,
        EXTREME,
        RANDOM,
        SCALE,
        /// Derived automatically by reshaping the package's own tests.
        SHAPE
    }

    /// A named generator of related tests.
    ///
    /// @param largest the largest size of a scale family; 0 for a random one
    /// @param generator gets a number for each test: its size in a scale family
    public record Family(String name, int largest, SizedGenerator generator) {
        public Input make(int n) {
            return generator.make(Rand.of(name, n), n);
        }
    }

    /// Makes the input of one random test.
    public interface Generator {
        Input make(Rand random);
    }

    /// Makes an input of size n.
    public interface SizedGenerator {
        Input make(Rand random, int n);
    }

    /// Adds an edge case that solutions tend to get wrong.
    ///
    /// @param reason why it's here, such as "all values are equal"; shown as the test's name
    public void edge(String reason, Object... arguments) {
        edge(reason, Input.of(arguments));
    }

    public void edge(String reason, Input input) {
        add(new TestInput(Kind.EDGE, reason, 0, () -> input));
    }

    /// An edge case that's too large for the brute force, such as the largest sum that the
    /// constraints allow, or the one large input on which a shortcut is slow. Every verdict waits
    /// for it, so keep it as short as it can be.
    public void extreme(String reason, Object... arguments) {
        extreme(reason, Input.of(arguments));
    }

    public void extreme(String reason, Input input) {
        add(new TestInput(Kind.EXTREME, reason, 0, () -> input));
    }

    /// `count` inputs from one generator. Keep them small enough for the brute force: at most a few
    /// dozen elements.
    public void random(String family, int count, Generator generator) {
        begin(family);
        randomFamilies.add(new Family(family, 0, (random, n) -> generator.make(random)));
        for (int i = 1; i <= count; i++) {
            int number = i;
            add(new TestInput(Kind.RANDOM, family + " " + i, 0, () -> generator.make(Rand.of(family, number))));
        }
    }

    /// Adds up to `count` tests of a class, each made by joining and changing a few neighbors among the other tests.
    public void fuzz(int count) {
        fuzzed = Math.min(count, TESTS_MAX);
    }

    public int fuzzCount() {
        return fuzzed;
    }

    /// Adds inputs of growing size whose running times reveal the complexity. Use at least four sizes, each about
    /// twice the last. The largest should take the best solution tens of milliseconds, and a slower one seconds.
    public void scale(String family, int[] sizes, SizedGenerator generator) {
        begin(family);
        scales.put(family, generator);
        scaleFamilies.add(new Family(family, Arrays.stream(sizes).max().orElse(0), generator));
        secondLargest.put(family, sizes.length == 0 ? 0 : sizes[Math.max(0, sizes.length - 2)]);
        for (int n : sizes) {
            add(scaled(family, n));
        }
    }

    /// A scale family's test at any size, including sizes that it doesn't list.
    public TestInput scaled(String family, int n) {
        SizedGenerator generator = scales.get(family);
        if (generator == null) {
            throw new IllegalArgumentException("there is no scale family '" + family + "'");
        }
        return new TestInput(Kind.SCALE, family + " n=" + n, n, () -> generator.make(Rand.of(family, n), n));
    }

    /// The same families, without tests. A scale family ends at its largest size that passes the
    /// filter, and is left out if none does.
    public Suite within(Predicate<TestInput> filter) {
        var within = new Suite();
        within.randomFamilies.addAll(randomFamilies);
        within.secondLargest.putAll(secondLargest);
        for (Family family : scaleFamilies) {
            tests.reversed().stream()
                    .filter(test -> test.name().equals(family.name() + " n=" + test.size()))
                    .filter(filter)
                    .findFirst()
                    .map(test -> new Family(family.name(), test.size(), family.generator()))
                    .ifPresent(within.scaleFamilies::add);
        }
        return within;
    }

    /// The largest size of a scale family that Python runs by default.
    public int largestInPython(Family family) {
        return Math.min(family.largest(), secondLargest.getOrDefault(family.name(), 0));
    }

    public List<Family> randomFamilies() {
        return Collections.unmodifiableList(randomFamilies);
    }

    public List<Family> scaleFamilies() {
        return Collections.unmodifiableList(scaleFamilies);
    }

    private void begin(String family) {
        if (!families.add(family)) {
            throw new IllegalArgumentException("two families are called '" + family + "': give each its own name");
        }
    }

    private void add(TestInput test) {
        if (tests.size() == TESTS_MAX) {
            throw new IllegalStateException("more than " + TESTS_MAX + " tests: make the families smaller");
        }
        tests.add(test);
    }

    public List<TestInput> tests() {
        return Collections.unmodifiableList(tests);
    }
}
