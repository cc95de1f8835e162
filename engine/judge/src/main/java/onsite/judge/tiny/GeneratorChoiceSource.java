package onsite.judge.tiny;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/// The source of a generator's choices. Depending on the source, the same generator yields a random value or enumerates
/// all of its values.
interface GeneratorChoiceSource {
    /// A number from 0 to `bound`, exclusive. The bound is positive.
    int below(int bound);

    /// A number between the bounds, inclusive; `low` if the range is empty.
    default int between(int low, int high) {
        return low + below(Math.max(1, high - low + 1));
    }

    /// All values of a generator if there are at most about `allMax`, or else a seeded sample.
    static <T> List<T> explore(Function<GeneratorChoiceSource, T> generator, int allMax, int samples, long seed) {
        var random = new Random(seed);
        var values = new ArrayList<T>();
        // The mean product of the bounds estimates the number of values (Knuth: Estimating the
        // Efficiency of Backtrack Programs, 1975).
        double estimate = 0;
        int probes = 8;
        while (values.size() < samples) {
            double[] product = {1};
            values.add(generator.apply(bound -> {
                product[0] *= bound;
                return random.nextInt(bound);
            }));
            estimate += product[0] / probes;
            if (values.size() == probes && estimate <= allMax) {
                return all(generator, 2 * allMax);
            }
        }
        return values;
    }

    /// Enumerates all choice sequences in lexicographic order.
    private static <T> List<T> all(Function<GeneratorChoiceSource, T> generator, int countMax) {
        var values = new ArrayList<T>();
        var digits = new ArrayList<Integer>();
        var bounds = new ArrayList<Integer>();
        while (values.size() < countMax) {
            bounds.clear();
            values.add(generator.apply(bound -> {
                bounds.add(bound);
                if (digits.size() < bounds.size()) {
                    digits.add(0);
                }
                return digits.get(bounds.size() - 1);
            }));
            while (!digits.isEmpty() && digits.getLast() + 1 == bounds.get(digits.size() - 1)) {
                digits.removeLast();
            }
            if (digits.isEmpty()) {
                break;
            }
            digits.add(digits.removeLast() + 1);
        }
        return values;
    }
}
