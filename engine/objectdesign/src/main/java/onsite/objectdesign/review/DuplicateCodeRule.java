package onsite.objectdesign.review;

import static java.util.Comparator.comparingInt;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.StatementTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Flags statements that occur twice, verbatim. Only the longest repetition is reported.
final class DuplicateCodeRule implements DesignReviewRule {
    /// Shorter ones are often easier to read where they are.
    private static final int STATEMENTS_MIN = 7;

    private static final int STATEMENTS_MAX = 100;
    private static final int COPIES_MAX = 20;

    /// A place in a block.
    private record Place(DeclaredType type, MethodTree method, List<Statement> block, int index) {
        private boolean isSameAs(Place other, int offset) {
            return index + offset < block.size()
                    && other.index + offset < other.block.size()
                    && !block.get(index + offset).equals(other.block.get(other.index))
                    && block.get(index + offset).text.equals(other.block.get(other.index + offset).text);
        }
    }

    /// @param size how many statements it contains, including itself
    private record Statement(StatementTree tree, String text, int size) {}

    /// @param size in statements
    private record Repetition(Place first, Place second, int size) {}

    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        Map<String, List<Place>> places = new HashMap<>();
        for (DeclaredType type : program.own()) {
            type.constructorsAndMethods().forEach(method -> collect(type, method, places));
        }
        return places.values().stream()
                .filter(copies -> copies.size() <= COPIES_MAX)
                .flatMap(copies -> longest(copies).stream())
                .filter(repetition -> repetition.size >= STATEMENTS_MIN)
                .max(comparingInt(Repetition::size))
                .map(repetition -> finding(program, repetition))
                .stream()
                .toList();
    }

    private static void collect(DeclaredType type, MethodTree method, Map<String, List<Place>> places) {
        for (BlockTree tree : SyntaxTrees.find(method, BlockTree.class).toList()) {
            var block = new ArrayList<Statement>();
            for (StatementTree statement : tree.getStatements()) {
                int size = SyntaxTrees.statements(statement);
                // A unique text keeps very long statements from matching.
                String text =
                        size <= STATEMENTS_MAX ? statement.toString() : "long " + System.identityHashCode(statement);
                places.computeIfAbsent(text, _ -> new ArrayList<>()).add(new Place(type, method, block, block.size()));
                block.add(new Statement(statement, text, size));
            }
        }
    }

    private static Optional<Repetition> longest(List<Place> copies) {
        var repetitions = new ArrayList<Repetition>();
        for (int i = 0; i < copies.size(); i++) {
            for (int j = i + 1; j < copies.size(); j++) {
                Place first = copies.get(i);
                Place second = copies.get(j);
                int size = 0;
                for (int offset = 0; first.isSameAs(second, offset); offset++) {
                    size += first.block.get(first.index + offset).size;
                }
                repetitions.add(new Repetition(first, second, size));
            }
        }
        return repetitions.stream().max(comparingInt(Repetition::size));
    }

    private static DesignFlaw finding(ParsedProgram program, Repetition repetition) {
        Place second = repetition.second;
        String there = ParsedProgram.name(repetition.first.method);
        String here = ParsedProgram.name(second.method);
        return program.finding(
                second.type,
                second.block.get(second.index).tree,
                DesignPrinciple.REPETITION,
                repetition.first.method == second.method
                        ? "The same %d statements occur twice in %s. Move them to a method of their own."
                                .formatted(repetition.size, here)
                        : "%d statements in %s are copies from %s. Move them to a method that both call."
                                .formatted(repetition.size, here, there));
    }
}
