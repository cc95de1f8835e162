package onsite.judge.verify;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssertTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ContinueTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/// Generates mutants of a Java source: copies with one small bug each, of the kinds that programmers make and good
/// tests find (DeMillo, Lipton and Sayward: Hints on Test Data Selection, 1978).
///
/// Finds mutation sites in the syntax tree, so that comments and strings are never mistaken for code, but edits the
/// text, so that each mutant reads as a one-line diff. Skips what [EquivalentMutantRules] recognizes as equivalent, and
/// redundant mutants: negating a condition that is also set to `true` and `false`, removing the only statement of an
/// `if`, and changing a `for` loop's update.
final class Mutator extends TreePathScanner<@Nullable Void, @Nullable Void> {
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final MutantCollector collector;

    private Mutator(CompilationUnitTree unit, SourcePositions positions, String text) {
        this.unit = unit;
        this.positions = positions;
        this.collector = new MutantCollector(text);
    }

    /// The mutants of a source, in line order. Some may not compile, because there is no type information here.
    ///
    /// @throws IOException if the source can't be parsed
    static List<Mutant> mutants(String text) throws IOException {
        try {
            return parsed(text);
        } catch (StackOverflowError | IllegalStateException e) { // javac wraps its own
            throw new IOException("something nests too deeply to be changed", e);
        }
    }

    private static List<Mutant> parsed(String text) throws IOException {
        var javac = ToolProvider.getSystemJavaCompiler();
        var complaints = new DiagnosticCollector<JavaFileObject>();
        try (var files = javac.getStandardFileManager(complaints, Locale.ROOT, StandardCharsets.UTF_8)) {
            var source = SimpleJavaFileObject.forSource(URI.create("string:///Solution.java"), text);
            var task = (JavacTask)
                    javac.getTask(new StringWriter(), files, complaints, List.of("-proc:none"), null, List.of(source));
            CompilationUnitTree unit = task.parse().iterator().next();
            if (!complaints.getDiagnostics().isEmpty()) {
                throw new IOException(complaints.getDiagnostics().getFirst().getMessage(Locale.ROOT));
            }
            var mutator = new Mutator(unit, Trees.instance(task).getSourcePositions(), text);
            mutator.scan(unit, null);
            return mutator.collector.mutants();
        }
    }

    private int start(Tree tree) {
        return (int) positions.getStartPosition(unit, tree);
    }

    private int end(Tree tree) {
        return (int) positions.getEndPosition(unit, tree);
    }

    private Tree parent() {
        return getCurrentPath().getParentPath().getLeaf();
    }

    /// Adds a mutant, with the enclosing tree as its displayed context.
    private void replace(int start, int end, String replacement, Tree shown) {
        if (start >= 0 && end >= start && start(shown) <= start && end(shown) >= end) {
            collector.replace(start, end, replacement, start(shown), end(shown));
        }
    }

    private void replace(Tree part, String replacement, Tree shown) {
        replace(start(part), end(part), replacement, shown);
    }

    private void replaceOperator(Tree tree, int at, OperatorMutation operator, List<String> others) {
        for (String other : others) {
            replace(at, at + operator.text().length(), other, tree);
        }
    }

    /// Skips what's never mutated: exception messages, hash codes, and display-only code.
    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void nothing) {
        boolean isSkipped = switch (tree) {
            case ThrowTree _, AssertTree _, AnnotationTree _ -> true;
            case MethodTree method -> EquivalentMutantRules.isForHashOrText(method);
            case VariableTree variable -> EquivalentMutantRules.isSeed(variable);
            case null, default -> false;
        };
        return isSkipped ? null : super.scan(tree, null);
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree tree, @Nullable Void nothing) {
        if (!EquivalentMutantRules.startsWithCapacity(tree)) {
            return super.visitNewClass(tree, null);
        }
        List<? extends ExpressionTree> arguments = tree.getArguments();
        scan(arguments.subList(1, arguments.size()), null);
        return scan(tree.getClassBody(), null);
    }

    // Operators

    @Override
    public @Nullable Void visitBinary(BinaryTree tree, @Nullable Void nothing) {
        if (OperatorMutation.isOne(tree.getKind()) && !EquivalentMutantRules.joinsText(tree)) {
            OperatorMutation operator = OperatorMutation.of(tree.getKind());
            int at = collector.token(end(tree.getLeftOperand()));
            if (!EquivalentMutantRules.isBestSoFar(getCurrentPath())) {
                replaceOperator(tree, at, operator, operator.boundary());
            }
            boolean covered =
                    (operator.negates() && isWholeCondition()) || EquivalentMutantRules.enlargesArray(getCurrentPath());
            if (!covered) {
                replaceOperator(tree, at, operator, operator.others());
            }
        }
        return super.visitBinary(tree, null);
    }

    /// Whether the current tree is an entire condition, so that the constant mutants make a negation redundant.
    private boolean isWholeCondition() {
        TreePath whole = EquivalentMutantRules.outsideParentheses(getCurrentPath());
        return switch (whole.getParentPath().getLeaf()) {
            case IfTree choice -> true;
            case ConditionalExpressionTree choice -> choice.getCondition() == whole.getLeaf();
            default -> false;
        };
    }

    @Override
    public @Nullable Void visitCompoundAssignment(CompoundAssignmentTree tree, @Nullable Void nothing) {
        if (!EquivalentMutantRules.isText(tree.getExpression())) {
            OperatorMutation operator = OperatorMutation.of(tree.getKind());
            replaceOperator(tree, collector.token(end(tree.getVariable())), operator, operator.others());
        }
        return super.visitCompoundAssignment(tree, null);
    }

    @Override
    public @Nullable Void visitUnary(UnaryTree tree, @Nullable Void nothing) {
        boolean counts = EquivalentMutantRules.isForUpdate(getCurrentPath());
        boolean covered = tree.getKind() == Tree.Kind.LOGICAL_COMPLEMENT && isWholeCondition();
        if (OperatorMutation.isOne(tree.getKind()) && !counts && !covered) {
            OperatorMutation operator = OperatorMutation.of(tree.getKind());
            boolean after =
                    tree.getKind() == Tree.Kind.POSTFIX_INCREMENT || tree.getKind() == Tree.Kind.POSTFIX_DECREMENT;
            int at = after ? collector.token(end(tree.getExpression())) : start(tree);
            replaceOperator(tree, at, operator, operator.others());
        }
        return super.visitUnary(tree, null);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree tree, @Nullable Void nothing) {
        String name = tree.getMethodSelect().toString();
        if (name.equals("Math.min") || name.equals("Math.max")) {
            int end = end(tree.getMethodSelect());
            replace(end - 3, end, name.endsWith("min") ? "max" : "min", tree);
        }
        return super.visitMethodInvocation(tree, null);
    }

    // Constants

    @Override
    public @Nullable Void visitLiteral(LiteralTree tree, @Nullable Void nothing) {
        switch (tree.getValue()) {
            case Boolean value -> replace(tree, String.valueOf(!value), shownAround(tree));
            case String value when !value.isEmpty() -> replace(tree, "\"\"", shownAround(tree));
            case Integer value -> numbers(tree, value, "");
            case Long value -> numbers(tree, value, "L");
            case null, default -> {
                // character and floating-point literals aren't mutated
            }
        }
        return null;
    }

    private void numbers(LiteralTree tree, long value, String suffix) {
        for (long other : EquivalentMutantRules.neighbors(getCurrentPath(), value)) {
            replace(tree, other + suffix, shownAround(tree));
        }
    }

    /// The expression or declaration that contains a literal.
    private Tree shownAround(Tree tree) {
        return switch (parent()) {
            case ExpressionTree around -> around;
            case ReturnTree around -> around;
            case VariableTree around -> around;
            default -> tree;
        };
    }

    // Conditions

    @Override
    public @Nullable Void visitIf(IfTree tree, @Nullable Void nothing) {
        Tree condition = tree.getCondition();
        if (condition instanceof ParenthesizedTree parentheses) {
            decide(parentheses.getExpression());
        }
        return super.visitIf(tree, null);
    }

    @Override
    public @Nullable Void visitConditionalExpression(ConditionalExpressionTree tree, @Nullable Void nothing) {
        decide(tree.getCondition());
        return super.visitConditionalExpression(tree, null);
    }

    private void decide(ExpressionTree condition) {
        if (!(condition instanceof LiteralTree)) {
            replace(condition, "true", condition);
            replace(condition, "false", condition);
        }
    }

    // Statements

    @Override
    public @Nullable Void visitReturn(ReturnTree tree, @Nullable Void nothing) {
        remove(tree);
        ExpressionTree value = tree.getExpression();
        if (value != null) {
            for (String other : ReturnValueMutations.besides(value, getCurrentPath())) {
                replace(value, other, tree);
            }
        }
        return super.visitReturn(tree, null);
    }

    @Override
    public @Nullable Void visitExpressionStatement(ExpressionStatementTree tree, @Nullable Void nothing) {
        if (!EquivalentMutantRules.callsConstructor(tree)) {
            remove(tree);
        }
        return super.visitExpressionStatement(tree, null);
    }

    @Override
    public @Nullable Void visitBreak(BreakTree tree, @Nullable Void nothing) {
        remove(tree);
        return super.visitBreak(tree, null);
    }

    @Override
    public @Nullable Void visitContinue(ContinueTree tree, @Nullable Void nothing) {
        remove(tree);
        return super.visitContinue(tree, null);
    }

    private void remove(StatementTree tree) {
        if (EquivalentMutantRules.isForHeader(getCurrentPath())
                || EquivalentMutantRules.isAllOfAnIf(getCurrentPath())) {
            return;
        }
        boolean arrow = parent() instanceof CaseTree branch && branch.getCaseKind() == CaseTree.CaseKind.RULE;
        replace(tree, arrow ? "{}" : ";", tree);
    }
}
