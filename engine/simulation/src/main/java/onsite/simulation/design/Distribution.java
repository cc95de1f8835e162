package onsite.simulation.design;

import java.util.random.RandomGenerator;

/// A probability distribution of durations, in seconds.
public sealed interface Distribution {
    double sample(RandomGenerator random);

    double mean();

    /// The squared coefficient of variation: variance / mean². It's 0 for a constant, and 1 for an
    /// exponential distribution.
    double variation();

    record Constant(double mean) implements Distribution {
        public static final Constant ZERO = new Constant(0);

        @Override
        public double sample(RandomGenerator random) {
            return mean;
        }

        @Override
        public double variation() {
            return 0;
        }
    }

    record Exponential(double mean) implements Distribution {
        @Override
        public double sample(RandomGenerator random) {
            return mean * random.nextExponential();
        }

        @Override
        public double variation() {
            return 1;
        }
    }

    /// The sum of `phases` exponential times.
    record Erlang(int phases, double mean) implements Distribution {
        @Override
        public double sample(RandomGenerator random) {
            double sum = 0;
            for (int i = 0; i < phases; i++) {
                sum += random.nextExponential();
            }
            return sum * mean / phases;
        }

        @Override
        public double variation() {
            return 1.0 / phases;
        }
    }

    /// @param median in seconds
    /// @param sigma the standard deviation of the logarithm
    record Lognormal(double mean, double sigma, double median) implements Distribution {
        public Lognormal(double mean, double sigma) {
            this(mean, sigma, mean * StrictMath.exp(-sigma * sigma / 2));
        }

        @Override
        public double sample(RandomGenerator random) {
            return median * StrictMath.exp(sigma * random.nextGaussian());
        }

        @Override
        public double variation() {
            return StrictMath.expm1(sigma * sigma);
        }
    }

    /// A `share` of the times come from `slow`, and the others from `usual`.
    record Mixture(Distribution usual, double share, Distribution slow) implements Distribution {
        @Override
        public double sample(RandomGenerator random) {
            return (random.nextDouble() < share ? slow : usual).sample(random);
        }

        @Override
        public double mean() {
            return (1 - share) * usual.mean() + share * slow.mean();
        }

        @Override
        public double variation() {
            return ((1 - share) * meanSquare(usual) + share * meanSquare(slow)) / (mean() * mean()) - 1;
        }

        private static double meanSquare(Distribution times) {
            return (1 + times.variation()) * times.mean() * times.mean();
        }
    }

    /// A mix of short and long exponential times. Both kinds add the same amount to the mean ("balanced means").
    ///
    /// @param variation at least 1
    /// @param shortShare the probability of a short time
    record Hyperexponential(double mean, double variation, double shortShare) implements Distribution {
        public Hyperexponential(double mean, double variation) {
            this(mean, variation, (1 + Math.sqrt((variation - 1) / (variation + 1))) / 2);
        }

        @Override
        public double sample(RandomGenerator random) {
            double share = random.nextDouble() < shortShare ? shortShare : 1 - shortShare;
            return mean / (2 * share) * random.nextExponential();
        }
    }
}
