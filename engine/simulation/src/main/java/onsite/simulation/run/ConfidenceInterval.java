package onsite.simulation.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// A measured value with its 99% confidence interval.
public record ConfidenceInterval(double value, double low, double high) {
    /// Fewer batches make the interval unreliable.
    private static final int BATCHES_MIN = 10;

    private static final double SIMILAR = 0.2;

    public boolean contains(double truth) {
        return low <= truth && truth <= high;
    }

    static ConfidenceInterval plusMinus(double value, double margin) {
        return new ConfidenceInterval(value, value - margin, value + margin);
    }

    /// A ratio of two sums, such as seconds per request.
    static <T> ConfidenceInterval ratio(List<T> parts, ToDoubleFunction<T> above, ToDoubleFunction<T> below) {
        List<double[]> batches = new ArrayList<>();
        double sumAbove = 0;
        double sumBelow = 0;
        for (T part : parts) {
            double[] batch = {above.applyAsDouble(part), below.applyAsDouble(part)};
            batches.add(batch);
            sumAbove += batch[0];
            sumBelow += batch[1];
        }
        if (sumBelow == 0) {
            return new ConfidenceInterval(0, 0, 0);
        }
        return plusMinus(sumAbove / sumBelow, margin(batches, sumAbove / sumBelow, sumBelow));
    }

    /// Uses batch means. Consecutive batches are correlated, so neighbors are merged until they're nearly
    /// independent.
    private static double margin(List<double[]> batches, double ratio, double sumBelow) {
        int count = batches.size();
        if (count < 2) {
            return Double.POSITIVE_INFINITY;
        }
        double squares = 0;
        double products = 0;
        double last = 0;
        for (double[] batch : batches) {
            double rest = batch[0] - ratio * batch[1];
            squares += rest * rest;
            products += rest * last;
            last = rest;
        }
        if (products > SIMILAR * squares && count >= 2 * BATCHES_MIN) {
            List<double[]> merged = new ArrayList<>();
            for (int i = 0; i + 1 < count; i += 2) {
                double[] one = batches.get(i);
                double[] two = batches.get(i + 1);
                merged.add(new double[] {one[0] + two[0], one[1] + two[1]});
            }
            if (count % 2 == 1) {
                double[] rest = batches.getLast();
                merged.getLast()[0] += rest[0];
                merged.getLast()[1] += rest[1];
            }
            return margin(merged, ratio, sumBelow);
        }
        double deviation = Math.sqrt(squares * count / (count - 1)) / sumBelow;
        return studentT(count - 1) * deviation;
    }

    /// The 99.5% quantile of Student's distribution (Abramowitz and Stegun 26.7.5).
    private static double studentT(int freedom) {
        double z = 2.575829;
        double z3 = z * z * z;
        double z5 = z3 * z * z;
        double n = freedom;
        return z
                + (z3 + z) / (4 * n)
                + (5 * z5 + 16 * z3 + 3 * z) / (96 * n * n)
                + (3 * z5 * z * z + 19 * z5 + 17 * z3 - 15 * z) / (384 * n * n * n);
    }
}
