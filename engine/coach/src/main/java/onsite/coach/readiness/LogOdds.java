package onsite.coach.readiness;

/// Converts between probabilities and log-odds.
final class LogOdds {
    /// Probabilities are clamped this far from 0 and 1.
    private static final double LEAST = 0.01;

    private LogOdds() {}

    static double log(double chance) {
        double bounded = Math.clamp(chance, LEAST, 1 - LEAST);
        return Math.log(bounded / (1 - bounded));
    }

    static double chance(double logOdds) {
        return 1 / (1 + Math.exp(-logOdds));
    }
}
