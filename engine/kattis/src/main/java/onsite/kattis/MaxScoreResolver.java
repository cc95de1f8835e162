package onsite.kattis;

import java.util.ArrayList;
import java.util.List;
import onsite.kattis.GradingRule.Aggregation;
import onsite.kattis.GradingRule.Points;

/// Resolves the maximum score of every group and test under `secret`, and rejects settings that the versions after
/// `legacy` forbid, which would award unintended points.
record MaxScoreResolver(FormatVersion format, PackageDiagnostics findings) {
    /// @param all the test tree, with the grading that its files state
    TestTreeNode.Group applied(TestTreeNode.Group all) {
        requireEarlier(all, all);
        var nodes = new ArrayList<TestTreeNode>();
        for (TestTreeNode node : all.nodes()) {
            boolean secret = node.name().equals("secret");
            nodes.add(
                    secret && node instanceof TestTreeNode.Group group
                            ? resolved(group, points(group).maxScore())
                            : node);
        }
        return new TestTreeNode.Group(all.name(), nodes, all.grading());
    }

    private TestTreeNode.Group resolved(TestTreeNode.Group group, double max) {
        Points points = points(group);
        requireBounded(group, points, max);
        double share = share(group, points.aggregation(), max);
        var nodes = new ArrayList<TestTreeNode>();
        for (TestTreeNode node : group.nodes()) {
            nodes.add(
                    switch (node) {
                        case KattisTestCase test -> test;
                        case TestTreeNode.Group inner -> resolved(inner, max(group, inner, max, share));
                    });
        }
        return new TestTreeNode.Group(
                group.name(), nodes, new Points(points.aggregation(), max, share, points.requires()));
    }

    private double max(TestTreeNode.Group group, TestTreeNode.Group inner, double max, double share) {
        Points points = points(inner);
        if (points(group).aggregation() == Aggregation.PASS_FAIL && points.aggregation() != Aggregation.PASS_FAIL) {
            block(inner, "the group around it is pass-fail, so this one has to be, too");
        }
        boolean stated = !Double.isNaN(points.maxScore());
        double own = stated ? points.maxScore() : inferred(share);
        if (Double.isInfinite(own) && Double.isFinite(max)) {
            block(
                    inner,
                    stated
                            ? "it is unbounded, and the group around it is not"
                            : "max_score is missing: " + group.name() + " is bounded");
            return share;
        }
        return own;
    }

    /// Only the draft distributes the remaining points among groups without a maximum.
    private double inferred(double share) {
        return format == FormatVersion.DRAFT_2023_07 ? share : Double.POSITIVE_INFINITY;
    }

    /// The maximum score for each child that doesn't state its own.
    private double share(TestTreeNode.Group group, Aggregation aggregation, double max) {
        if (aggregation != Aggregation.SUM || Double.isInfinite(max)) {
            return max;
        }
        List<Double> stated = group.nodes().stream()
                .filter(TestTreeNode.Group.class::isInstance)
                .map(inner -> points((TestTreeNode.Group) inner).maxScore())
                .filter(Double::isFinite)
                .toList();
        double left = max - stated.stream().mapToDouble(Double::doubleValue).sum();
        if (left < -1e-9 && format == FormatVersion.DRAFT_2023_07) {
            block(
                    group,
                    "its groups can get %s points, and it can get %s only"
                            .formatted(DecimalNumbers.shown(max - left), DecimalNumbers.shown(max)));
        }
        int sharing = group.nodes().size() - stated.size();
        return sharing == 0 ? 0 : Math.max(0, left) / sharing;
    }

    private void requireBounded(TestTreeNode.Group group, Points points, double max) {
        if (points.aggregation() == Aggregation.PASS_FAIL && Double.isInfinite(max)) {
            block(group, "a pass-fail group can't be unbounded: say how much it gives");
        }
    }

    private void requireEarlier(TestTreeNode.Group group, TestTreeNode.Group all) {
        for (String required : points(group).requires()) {
            requireEarlier(group, required, all);
        }
        for (TestTreeNode node : group.nodes()) {
            if (node instanceof TestTreeNode.Group inner) {
                requireEarlier(inner, all);
            }
        }
    }

    private void requireEarlier(TestTreeNode.Group group, String required, TestTreeNode.Group all) {
        if (required.equals("sample")) {
            return; // there may be none, and then nothing is asked
        }
        String asked = "require_pass names '" + required + "', ";
        boolean earlier = required.compareTo(group.name()) < 0 && !group.name().startsWith(required + "/");
        List<TestTreeNode> found = within(all).stream()
                .filter(node -> node.name().equals(required))
                .toList();
        if (found.isEmpty()) {
            block(group, asked + "which is not there");
        } else if (!earlier) {
            block(group, asked + "which does not come before it");
        } else if (found.getFirst() instanceof TestTreeNode.Group other
                && points(other).aggregation() != Aggregation.PASS_FAIL) {
            block(group, asked + "which is not pass-fail");
        }
    }

    /// The nodes that `require_pass` may name: groups, and in the draft single tests.
    private List<TestTreeNode> within(TestTreeNode.Group group) {
        var nodes = new ArrayList<TestTreeNode>();
        for (TestTreeNode node : group.nodes()) {
            switch (node) {
                case KattisTestCase test -> {
                    if (format == FormatVersion.DRAFT_2023_07) {
                        nodes.add(test);
                    }
                }
                case TestTreeNode.Group inner -> {
                    nodes.add(inner);
                    nodes.addAll(within(inner));
                }
            }
        }
        return nodes;
    }

    private static Points points(TestTreeNode.Group group) {
        return switch (group.grading()) {
            case Points points -> points;
            case GradingRule.Flags flags -> throw new IllegalArgumentException("of legacy: " + flags);
        };
    }

    private void block(TestTreeNode.Group group, String sentence) {
        findings.block("data/" + group.name(), 0, sentence);
    }
}
