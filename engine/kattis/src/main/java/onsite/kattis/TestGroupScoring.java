package onsite.kattis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import onsite.exercise.Verdict;

/// Aggregates test results into group results, by the package's rules.
record TestGroupScoring(boolean scoring, TestGroupRunner walk) {
    /// From the worst error to the least (legacy, Default Grader Specification).
    private static final List<Verdict> WORST_FIRST = List.of(
            Verdict.JUDGE_ERROR,
            Verdict.RUN_TIME_ERROR,
            Verdict.MEMORY_LIMIT_EXCEEDED,
            Verdict.TIME_LIMIT_EXCEEDED,
            Verdict.OUTPUT_LIMIT_EXCEEDED,
            Verdict.WRONG_ANSWER);

    /// @param cause the test that prevented Accepted
    record Grade(TestGroupResult all, Optional<TestOutcome> cause) {}

    /// @param verdict empty if none of it was run
    /// @param cause the test that the verdict comes from, if it isn't Accepted
    private record Part(
            Optional<Verdict> verdict, double score, Optional<TestGroupResult> group, Optional<TestOutcome> cause) {
        static final Part NOT_RUN = new Part(Optional.empty(), 0, Optional.empty(), Optional.empty());

        static Part of(TestOutcome outcome, double score) {
            return new Part(
                    Optional.of(outcome.verdict()),
                    score,
                    Optional.empty(),
                    Optional.of(outcome).filter(one -> !one.accepted()));
        }

        boolean accepted() {
            return verdict.filter(one -> one == Verdict.ACCEPTED).isPresent();
        }
    }

    /// @throws UnusablePackageException for a score that the format does not allow, which is the package's fault
    Grade grade(TestTreeNode.Group all) throws UnusablePackageException {
        Part whole = group(all);
        return new Grade(whole.group().orElseThrow(), whole.cause());
    }

    private Part group(TestTreeNode.Group group) throws UnusablePackageException {
        return switch (group.grading()) {
            case GradingRule.Flags flags -> byFlags(group, flags);
            case GradingRule.Points points -> byPoints(group, points);
        };
    }

    private Part byFlags(TestTreeNode.Group group, GradingRule.Flags flags) throws UnusablePackageException {
        var parts = new ArrayList<Part>();
        var counted = new ArrayList<Part>();
        for (TestTreeNode node : group.nodes()) {
            Part part = switch (node) {
                case KattisTestCase test -> byFlags(test, flags);
                case TestTreeNode.Group inner -> group(inner);
            };
            parts.add(part);
            boolean ignored = flags.ignoresSample() && node.name().equals("sample");
            if (part.verdict().isPresent() && !ignored) {
                counted.add(part);
            }
        }
        Verdict verdict = verdict(
                flags,
                counted.stream().map(part -> part.verdict().orElseThrow()).toList());
        double score = score(flags.score(), counted.stream().mapToDouble(Part::score));
        if (verdict == Verdict.ACCEPTED && !counted.isEmpty()) {
            requireWithin(group, flags.range(), score);
        }
        return part(group, verdict, counted, score, OptionalDouble.empty(), inner(parts));
    }

    private static List<TestGroupResult> inner(List<Part> parts) {
        return parts.stream().flatMap(part -> part.group().stream()).toList();
    }

    private Part byFlags(KattisTestCase test, GradingRule.Flags flags) throws UnusablePackageException {
        Optional<TestOutcome> outcome = walk.of(test);
        return outcome.isEmpty()
                ? Part.NOT_RUN
                : Part.of(outcome.get(), scoring ? TestScoreReader.byFlags(outcome.get(), flags) : 0);
    }

    private static Verdict verdict(GradingRule.Flags flags, List<Verdict> verdicts) {
        boolean all = verdicts.stream().allMatch(verdict -> verdict == Verdict.ACCEPTED);
        boolean any = verdicts.contains(Verdict.ACCEPTED);
        if (verdicts.contains(Verdict.JUDGE_ERROR)) {
            return Verdict.JUDGE_ERROR;
        }
        if (all || flags.anyAccepted() && any) {
            return Verdict.ACCEPTED;
        }
        return switch (flags.verdict()) {
            case ALWAYS_ACCEPT -> Verdict.ACCEPTED;
            case FIRST_ERROR ->
                verdicts.stream()
                        .filter(verdict -> verdict != Verdict.ACCEPTED)
                        .findFirst()
                        .orElseThrow();
            case WORST_ERROR ->
                WORST_FIRST.stream().filter(verdicts::contains).findFirst().orElseThrow();
        };
    }

    private static double score(GradingRule.ScoreMode mode, DoubleStream scores) {
        return switch (mode) {
            case SUM -> scores.sum();
            case AVERAGE -> scores.average().orElse(0);
            case MIN -> scores.min().orElse(0);
            case MAX -> scores.max().orElse(0);
        };
    }

    private void requireWithin(TestTreeNode.Group group, GradingRule.Range range, double score)
            throws UnusablePackageException {
        if (scoring && !isSample(group) && !range.holds(score)) {
            throw new UnusablePackageException("the score %s of %s is out of its range %s to %s"
                    .formatted(
                            DecimalNumbers.shown(score),
                            group.name(),
                            DecimalNumbers.shown(range.from()),
                            DecimalNumbers.shown(range.to())));
        }
    }

    private Part byPoints(TestTreeNode.Group group, GradingRule.Points points) throws UnusablePackageException {
        var parts = new ArrayList<Part>();
        var counted = new ArrayList<Part>();
        for (TestTreeNode node : group.nodes()) {
            Part part = switch (node) {
                case KattisTestCase test -> byPoints(test, points);
                case TestTreeNode.Group inner -> group(inner);
            };
            parts.add(part);
            if (node.tests().findAny().isPresent()) {
                counted.add(part); // what has no tests can't be failed
            }
        }
        boolean all = counted.stream().allMatch(Part::accepted);
        Verdict verdict = all ? Verdict.ACCEPTED : firstError(counted);
        if (group.name().equals("data")) {
            double score = parts.getLast().score();
            return part(group, verdict, counted, score, OptionalDouble.empty(), inner(parts));
        }
        double max = points.maxScore();
        double score = switch (points.aggregation()) {
            case PASS_FAIL -> all && !counted.isEmpty() ? max : 0;
            case SUM -> parts.stream().mapToDouble(Part::score).sum();
            case MIN -> parts.stream().mapToDouble(Part::score).min().orElse(0);
        };
        requireWithin(group, score, max);
        return part(group, verdict, counted, score, OptionalDouble.of(max), inner(parts));
    }

    private static Verdict firstError(List<Part> parts) {
        return parts.stream()
                .flatMap(part -> part.verdict().stream())
                .filter(verdict -> verdict != Verdict.ACCEPTED)
                .findFirst()
                .orElse(Verdict.WRONG_ANSWER);
    }

    private void requireWithin(TestTreeNode.Group group, double score, double max) throws UnusablePackageException {
        if (scoring && !isSample(group) && score > max + 1e-9) {
            throw new UnusablePackageException("the score %s of %s is above its maximum %s"
                    .formatted(DecimalNumbers.shown(score), group.name(), DecimalNumbers.shown(max)));
        }
    }

    private Part byPoints(KattisTestCase test, GradingRule.Points points) throws UnusablePackageException {
        Optional<TestOutcome> outcome = walk.of(test);
        if (outcome.isEmpty()) {
            return Part.NOT_RUN;
        }
        // A score for a sample is ignored (2025-09, Samples for judging team submissions).
        boolean scored = scoring && !test.sample();
        return Part.of(outcome.get(), scored ? TestScoreReader.byPoints(outcome.get(), points) : 0);
    }

    private static boolean isSample(TestTreeNode node) {
        return node.name().equals("sample") || node.name().startsWith("sample/");
    }

    /// @param counted the parts that determine the verdict
    private Part part(
            TestTreeNode.Group group,
            Verdict verdict,
            List<Part> counted,
            double score,
            OptionalDouble max,
            List<TestGroupResult> inner) {
        boolean run = counted.stream().anyMatch(part -> part.verdict().isPresent());
        boolean scored = scoring && !isSample(group);
        var result = new TestGroupResult(
                group.name(),
                verdict,
                scored ? OptionalDouble.of(score) : OptionalDouble.empty(),
                scored ? max : OptionalDouble.empty(),
                run,
                inner);
        Optional<TestOutcome> cause = counted.stream()
                .filter(part -> part.verdict().equals(Optional.of(verdict)))
                .flatMap(part -> part.cause().stream())
                .findFirst();
        return new Part(run ? Optional.of(verdict) : Optional.empty(), score, Optional.of(result), cause);
    }
}
