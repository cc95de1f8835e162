package onsite.simulation.design;

import java.util.Optional;

/// The arrival process of requests.
public sealed interface LoadPattern {
    /// Open loop: requests arrive at a given rate, however slow the responses are.
    ///
    /// @param rate requests per second
    /// @param poisson at random times; otherwise, at equal intervals
    record Open(double rate, boolean poisson, Optional<Wave> wave, Optional<Burst> burst) implements LoadPattern {
        /// @param seconds after the warm-up; negative before
        /// @return requests per second
        public double rateAt(double seconds) {
            double now = rate;
            if (wave.isPresent()) {
                Wave w = wave.get();
                double phase = (1 - StrictMath.cos(2 * Math.PI * seconds / w.period())) / 2;
                now += (w.peak() - rate) * phase;
            }
            return burst.filter(b -> seconds - b.every() * Math.floor(seconds / b.every()) >= b.every() - b.lasts())
                    .map(Burst::rate)
                    .orElse(now);
        }

        public double rateMax() {
            return Math.max(
                    Math.max(rate, wave.map(Wave::peak).orElse(0.0)),
                    burst.map(Burst::rate).orElse(0.0));
        }

        Open times(double factor) {
            return new Open(
                    rate * factor,
                    poisson,
                    wave.map(w -> new Wave(w.peak() * factor, w.period())),
                    burst.map(b -> new Burst(b.rate() * factor, b.every(), b.lasts())));
        }

        public boolean isSteady() {
            return wave.isEmpty() && burst.isEmpty();
        }
    }

    /// A sinusoidal load, from the base rate to the peak and back, like a daily cycle.
    ///
    /// @param peak requests per second
    /// @param period seconds
    record Wave(double peak, double period) {}

    /// A different rate at the end of every interval.
    ///
    /// @param rate requests per second
    /// @param every seconds
    /// @param lasts seconds
    record Burst(double rate, double every, double lasts) {}

    /// Closed loop: each user waits for the response, thinks, and sends the next request.
    record Closed(int users, Distribution think) implements LoadPattern {}
}
