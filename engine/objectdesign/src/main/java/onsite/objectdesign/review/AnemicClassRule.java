package onsite.objectdesign.review;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Flags classes that only hold data, while another class changes it through their setters. Records and other immutable
/// values are fine.
final class AnemicClassRule implements DesignReviewRule {
    private static final int FIELDS_MIN = 2;
    private static final Set<String> OF_EVERY_OBJECT = Set.of("toString", "equals", "hashCode");

    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        var findings = new ArrayList<DesignFlaw>();
        for (DeclaredType type : program.own()) {
            if (type.isClass()
                    && type.fields().size() >= FIELDS_MIN
                    && type.methods().stream().allMatch(AnemicClassRule::isAccessor)) {
                Set<String> setters = type.methods().stream()
                        .filter(AnemicClassRule::isSetter)
                        .map(method -> method.getName().toString())
                        .collect(Collectors.toSet());
                changer(program, type, setters).ifPresent(other -> findings.add(finding(program, type, other)));
            }
        }
        return findings;
    }

    private static DesignFlaw finding(ParsedProgram program, DeclaredType type, DeclaredType other) {
        return program.finding(
                type,
                type.tree(),
                DesignPrinciple.BEHAVIOR,
                "%s only holds data, and %s changes it. Move the code that does so to methods of %s."
                        .formatted(type.name(), other.name(), type.name()));
    }

    private static boolean isAccessor(MethodTree method) {
        if (OF_EVERY_OBJECT.contains(method.getName().toString()) || isSetter(method)) {
            return true;
        }
        return only(method) instanceof ReturnTree result
                && result.getExpression() != null
                && FieldMutationFinder.field(result.getExpression(), FieldMutationFinder.locals(method))
                        .isPresent();
    }

    private static boolean isSetter(MethodTree method) {
        return method.getParameters().size() == 1
                && only(method) instanceof ExpressionStatementTree statement
                && statement.getExpression() instanceof AssignmentTree assignment
                && assignment
                        .getExpression()
                        .toString()
                        .contentEquals(method.getParameters().getFirst().getName());
    }

    private static @Nullable StatementTree only(MethodTree method) {
        return method.getBody() != null && method.getBody().getStatements().size() == 1
                ? method.getBody().getStatements().getFirst()
                : null;
    }

    /// Another class that calls a setter. Empty if a second type has a method of that name.
    @SuppressWarnings("ReferenceEquality") // each type is read once
    private static Optional<DeclaredType> changer(ParsedProgram program, DeclaredType type, Set<String> setters) {
        var unique = new HashSet<>(setters);
        program.own().stream()
                .filter(other -> other != type)
                .flatMap(other -> other.methods().stream())
                .forEach(method -> unique.remove(method.getName().toString()));
        return program.own().stream()
                .filter(other -> other != type)
                .filter(other -> SyntaxTrees.calledMembers(other.tree())
                        .anyMatch(call -> unique.contains(call.getIdentifier().toString())))
                .findFirst();
    }
}
