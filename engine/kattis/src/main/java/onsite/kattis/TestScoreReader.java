package onsite.kattis;

import java.util.Optional;
import onsite.exercise.Verdict;

/// Computes a test's score from its validator's feedback files.
final class TestScoreReader {
    private static final String SCORE = "score.txt";
    private static final String MULTIPLIER = "score_multiplier.txt";

    private TestScoreReader() {}

    /// Scoring in `legacy`: any number, of either sign.
    static double byFlags(TestOutcome outcome, GradingRule.Flags flags) throws UnusablePackageException {
        Optional<Double> given = number(outcome, SCORE, Double.NEGATIVE_INFINITY);
        return outcome.accepted() ? given.orElse(flags.acceptScore()) : flags.rejectScore();
    }

    /// Scoring in the versions after `legacy` (2025-09, Scoring test cases).
    static double byPoints(TestOutcome outcome, GradingRule.Points points) throws UnusablePackageException {
        requireAllowed(outcome, points.aggregation());
        if (points.aggregation() == GradingRule.Aggregation.PASS_FAIL || !outcome.accepted()) {
            return 0;
        }
        return score(outcome, points.testMaxScore());
    }

    /// Rejects a score that the format forbids. If the submission crashed, the validator isn't at fault, whatever
    /// it had written.
    private static void requireAllowed(TestOutcome outcome, GradingRule.Aggregation aggregation)
            throws UnusablePackageException {
        boolean rejected = outcome.verdict() == Verdict.WRONG_ANSWER;
        if (!rejected && !outcome.accepted()
                || !outcome.feedback().containsKey(SCORE) && !outcome.feedback().containsKey(MULTIPLIER)) {
            return;
        }
        String name = outcome.test().name();
        if (rejected) {
            throw new UnusablePackageException("the validator rejected " + name + " and gave a score all the same");
        }
        if (aggregation == GradingRule.Aggregation.PASS_FAIL) {
            throw new UnusablePackageException("the validator gave " + name + " a score, and its group is pass-fail");
        }
    }

    private static double score(TestOutcome outcome, double max) throws UnusablePackageException {
        Optional<Double> score = number(outcome, SCORE, 0);
        Optional<Double> share = number(outcome, MULTIPLIER, 0);
        String name = outcome.test().name();
        if (score.isPresent() && share.isPresent()) {
            throw new UnusablePackageException("the validator gave " + name + " a score and a multiplier");
        }
        if (Double.isInfinite(max) && score.isEmpty()) {
            throw new UnusablePackageException(
                    "the validator gave no score for " + name + ", whose score is unbounded");
        }
        if (share.isPresent() && share.get() > 1) {
            throw new UnusablePackageException("the multiplier " + share.get() + " for " + name + " is above 1");
        }
        if (score.isPresent() && score.get() > max + 1e-9) {
            throw new UnusablePackageException("the score %s of %s is above its maximum %s"
                    .formatted(DecimalNumbers.shown(score.get()), name, DecimalNumbers.shown(max)));
        }
        return score.orElseGet(() -> share.map(factor -> factor * max).orElse(max));
    }

    private static Optional<Double> number(TestOutcome outcome, String file, double min)
            throws UnusablePackageException {
        String text = outcome.feedback().get(file);
        if (text == null) {
            return Optional.empty();
        }
        Optional<Double> number = DecimalNumbers.parse(text.strip()).filter(n -> n >= min && Double.isFinite(n));
        if (number.isEmpty()) {
            throw new UnusablePackageException("the validator wrote '%s' into %s for %s, which isn't a score"
                    .formatted(
                            text.length() > 40 ? text.substring(0, 40) + "…" : text.strip(),
                            file,
                            outcome.test().name()));
        }
        return number;
    }
}
