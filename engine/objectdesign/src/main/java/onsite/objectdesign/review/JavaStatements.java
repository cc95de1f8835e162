package onsite.objectdesign.review;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ContinueTree;
import com.sun.source.tree.EmptyStatementTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LabeledStatementTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.tree.TypeParameterTree;
import com.sun.source.tree.VariableTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Splits Java code into statements, so that two versions can be compared whatever their formatting.
///
/// As in the NCSS metric (non-commenting source statements), the declarations of types, methods and fields count, too,
/// and so do `else`, `case`, `catch` and `finally`. Comments, imports and braces don't.
public final class JavaStatements {
    private final List<StringBuilder> statements = new ArrayList<>();

    private JavaStatements() {}

    /// Returns each file's statements in source order. A statement is a fingerprint of its syntax tree, without the
    /// statements nested in it: editing a loop's body doesn't change the loop.
    ///
    /// @param files by name
    /// @return empty if the code has syntax errors, or is too long or too deeply nested to parse
    public static Optional<Map<String, List<String>>> of(Map<String, String> files) {
        try {
            return ParsedProgram.parse(files, Map.of()).map(program -> {
                var byFile = new HashMap<String, List<String>>();
                files.keySet().forEach(file -> byFile.put(file, split(program, file)));
                return byFile;
            });
        } catch (StackOverflowError | IllegalStateException e) { // javac wraps its own
            return Optional.empty();
        }
    }

    private static List<String> split(ParsedProgram program, String file) {
        var splitter = new JavaStatements();
        program.own().stream()
                .filter(type -> type.file().equals(file) && !type.nested())
                .forEach(type -> splitter.describe(type.tree(), splitter.start()));
        return splitter.statements.stream().map(StringBuilder::toString).toList();
    }

    private StringBuilder start() {
        var statement = new StringBuilder();
        statements.add(statement);
        return statement;
    }

    /// Appends the node to `statement`, and starts a new statement for each one that's nested in it.
    private void describe(Tree node, StringBuilder statement) {
        statement.append(node.getKind()).append(' ').append(spelling(node)).append('(');
        for (Tree child : SyntaxTrees.children(node)) {
            keywordBefore(child, node).ifPresent(keyword -> start().append(keyword));
            place(child, node, statement);
        }
        statement.append(')');
    }

    private void place(Tree node, Tree parent, StringBuilder enclosing) {
        if (node instanceof BlockTree block) {
            block.getStatements().forEach(each -> place(each, block, enclosing));
        } else if (!(node instanceof EmptyStatementTree)) {
            describe(node, isStatement(node, parent) ? start() : enclosing);
        }
    }

    /// The clauses that have no node of their own.
    private static Optional<String> keywordBefore(Tree node, Tree parent) {
        return switch (parent) {
            case IfTree branch when node.equals(branch.getElseStatement()) -> Optional.of("else");
            case TryTree attempt when node.equals(attempt.getFinallyBlock()) -> Optional.of("finally");
            default -> Optional.empty();
        };
    }

    /// Parameters, pattern variables and the parts of a loop's header belong to the statement around them.
    private static boolean isStatement(Tree node, Tree parent) {
        return switch (node) {
            case MethodTree _, CaseTree _, CatchTree _ -> true;
            case ClassTree _ -> SyntaxTrees.isNamedType(node);
            case VariableTree _ ->
                parent instanceof BlockTree || parent instanceof ClassTree || parent instanceof CaseTree;
            case StatementTree _ -> !(parent instanceof ForLoopTree loop) || node.equals(loop.getStatement());
            default -> false;
        };
    }

    /// The part of a node that neither its kind nor its children show.
    private static Object spelling(Tree node) {
        return switch (node) {
            case IdentifierTree identifier -> identifier.getName();
            case MemberSelectTree member -> member.getIdentifier();
            case MemberReferenceTree reference -> reference.getName();
            case VariableTree variable -> variable.getName();
            case MethodTree method -> method.getName();
            case ClassTree type -> type.getSimpleName();
            case TypeParameterTree parameter -> parameter.getName();
            case LabeledStatementTree labeled -> labeled.getLabel();
            case ModifiersTree modifiers -> modifiers.getFlags();
            case LiteralTree _, PrimitiveTypeTree _, BreakTree _, ContinueTree _ -> node;
            default -> "";
        };
    }
}
