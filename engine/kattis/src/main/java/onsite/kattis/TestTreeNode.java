package onsite.kattis;

import java.util.List;
import java.util.stream.Stream;

/// A test or a group of them.
sealed interface TestTreeNode permits KattisTestCase, TestTreeNode.Group {
    String name();

    /// @param nodes in the order in which they are run
    record Group(String name, List<TestTreeNode> nodes, GradingRule grading) implements TestTreeNode {
        public Group {
            nodes = List.copyOf(nodes);
        }
    }

    /// All tests in and under this one, in order.
    default Stream<KattisTestCase> tests() {
        return switch (this) {
            case KattisTestCase test -> Stream.of(test);
            case Group group -> group.nodes().stream().flatMap(TestTreeNode::tests);
        };
    }
}
