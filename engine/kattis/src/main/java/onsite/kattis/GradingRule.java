package onsite.kattis;

import java.util.List;

/// The rule that aggregates the results within a test group.
sealed interface GradingRule {

    /// Grading in `legacy`, by the default grader's flags.
    ///
    /// @param stopsAtFailure `on_reject: break`
    /// @param acceptScore for an accepted test that the validator didn't score
    /// @param range of the scores that an accepted group may get
    record Flags(
            boolean stopsAtFailure,
            VerdictMode verdict,
            ScoreMode score,
            boolean ignoresSample,
            boolean anyAccepted,
            double acceptScore,
            double rejectScore,
            Range range)
            implements GradingRule {
        static final Flags DEFAULT =
                new Flags(true, VerdictMode.WORST_ERROR, ScoreMode.SUM, false, false, 1, 0, Range.ANY);
    }

    /// @param to inclusive
    record Range(double from, double to) {
        static final Range ANY = new Range(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);

        boolean holds(double score) {
            return score >= from - 1e-9 && score <= to + 1e-9;
        }

        boolean isBest(double score, boolean minimizes) {
            return minimizes ? score <= from + 1e-9 : score >= to - 1e-9;
        }
    }

    enum VerdictMode {
        WORST_ERROR,
        FIRST_ERROR,
        ALWAYS_ACCEPT
    }

    enum ScoreMode {
        SUM,
        AVERAGE,
        MIN,
        MAX
    }

    /// Grading in the versions after `legacy`.
    ///
    /// @param maxScore infinite if unbounded; NaN if the file doesn't state it and it isn't resolved yet
    /// @param testMaxScore for a test directly in this group
    /// @param requires the names of groups that must pass before this one runs
    record Points(Aggregation aggregation, double maxScore, double testMaxScore, List<String> requires)
            implements GradingRule {
        /// For groups without scores.
        static final Points NONE = new Points(Aggregation.PASS_FAIL, 0, 0, List.of());

        public Points {
            requires = List.copyOf(requires);
        }
    }

    enum Aggregation {
        PASS_FAIL,
        SUM,
        MIN
    }
}
