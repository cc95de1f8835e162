package onsite.objectdesign.review;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Flags fields with a concrete type, although one of the candidate's interfaces has every method called on them.
final class ConcreteTypeRule implements DesignReviewRule {

    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        var findings = new ArrayList<DesignFlaw>();
        for (DeclaredType user : program.own()) {
            for (VariableTree field : user.fields()) {
                if (field.getType() != null) {
                    program.own(ParsedProgram.simpleName(field.getType()))
                            .filter(DeclaredType::isClass)
                            .flatMap(concrete -> abstraction(program, user, field, concrete))
                            .map(wanted -> finding(program, user, field, wanted))
                            .ifPresent(findings::add);
                }
            }
        }
        return findings;
    }

    private static DesignFlaw finding(
            ParsedProgram program, DeclaredType user, VariableTree field, DeclaredType wanted) {
        return program.finding(
                user,
                field,
                DesignPrinciple.DEPENDENCY_INVERSION,
                "%s only calls methods of %s, but depends on %s. Declare %s as %s."
                        .formatted(user.name(), wanted.name(), field.getType(), field.getName(), wanted.name()));
    }

    private static Optional<DeclaredType> abstraction(
            ParsedProgram program, DeclaredType user, VariableTree field, DeclaredType concrete) {
        var uses = new Uses(field.getName().toString());
        user.methods().forEach(method -> SyntaxTrees.nodes(method).forEach(uses::add));
        return concrete.supertypes().stream()
                .flatMap(name -> program.own(name).stream())
                .filter(DeclaredType::isInterface)
                .filter(each -> !each.name().equals(user.name()))
                .filter(each -> {
                    Set<String> promised = each.methods().stream()
                            .map(MethodTree::getName)
                            .map(Object::toString)
                            .collect(Collectors.toSet());
                    return !uses.called.isEmpty() && !uses.isPassedOn() && promised.containsAll(uses.called);
                })
                .findFirst();
    }

    /// Collects a class's uses of one of its fields.
    private static final class Uses {
        private final String field;
        private final Set<String> called = new HashSet<>();
        private int mentions;
        private int calls;

        Uses(String field) {
            this.field = field;
        }

        /// Whether the field escapes to other code, which may need the concrete type.
        boolean isPassedOn() {
            return mentions > calls;
        }

        void add(Tree node) {
            switch (node) {
                case MemberSelectTree tree -> {
                    String owner = tree.getExpression().toString();
                    if (owner.equals(field) || owner.equals("this." + field)) {
                        called.add(tree.getIdentifier().toString());
                        calls++;
                    } else if (tree.toString().equals("this." + field)) {
                        mentions++;
                    }
                }
                case MemberReferenceTree tree
                when tree.getQualifierExpression().toString().equals(field) -> {
                    called.add(tree.getName().toString());
                    calls++;
                }
                case IdentifierTree tree when tree.getName().contentEquals(field) -> mentions++;
                default -> {}
            }
        }
    }
}
