package onsite.objectdesign.review;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.ThrowTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import onsite.exercise.text.HumanFormat;

/// Flags subtypes that break their supertype's contract.
///
/// - Overriding an inherited method with an empty body or an exception violates Liskov substitution.
/// - An interface is too large if a class leaves methods empty that another one needs. A single empty method only
///   counts if another class implements all of them.
///
/// Only the candidate's own supertypes count. States, listeners and visitors may ignore what doesn't concern them, and
/// an empty `close` is fine.
final class UnimplementedMethodRule implements DesignReviewRule {

    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        var findings = new ArrayList<DesignFlaw>();
        for (DeclaredType supertype : program.own()) {
            if (!mayBeIgnored(program, supertype)) {
                List<DeclaredType> subtypes = program.subtypes(supertype);
                for (DeclaredType subtype : subtypes) {
                    broken(program, supertype, subtype).ifPresent(findings::add);
                    tooLarge(program, supertype, subtypes, subtype).ifPresent(findings::add);
                }
            }
        }
        return findings;
    }

    /// Exempts states, listeners and visitors. A type held in a non-final field counts as a state machine's state.
    private static boolean mayBeIgnored(ParsedProgram program, DeclaredType supertype) {
        return supertype.name().matches(".*(State|Listener|Observer|Visitor)")
                || program.own().stream()
                        .flatMap(type -> type.fields().stream())
                        .anyMatch(field ->
                                ParsedProgram.simpleName(field.getType()).equals(supertype.name())
                                        && !ParsedProgram.has(field.getModifiers(), Modifier.FINAL));
    }

    private static Optional<DesignFlaw> broken(ParsedProgram program, DeclaredType supertype, DeclaredType subtype) {
        return unfilled(subtype)
                .filter(method -> declared(supertype, method)
                        .filter(promise -> promise.getBody() != null && !isUnfilled(promise))
                        .isPresent())
                .findFirst()
                .map(method -> program.finding(
                        subtype,
                        method,
                        DesignPrinciple.LISKOV,
                        promised(supertype, subtype, List.of(method))
                                + "Declare "
                                + method.getName()
                                + "() in a type whose subtypes all support it."));
    }

    private static Optional<DesignFlaw> tooLarge(
            ParsedProgram program, DeclaredType supertype, List<DeclaredType> subtypes, DeclaredType subtype) {
        List<MethodTree> missing = unfilled(subtype)
                .filter(method -> declared(supertype, method)
                        .filter(promise -> promise.getBody() == null)
                        .isPresent())
                .toList();
        boolean isNullObject = subtype.methods().stream().allMatch(UnimplementedMethodRule::isUnfilled);
        boolean isFilledElsewhere =
                subtypes.stream().anyMatch(other -> unfilled(other).findAny().isEmpty());
        return missing.isEmpty() || isNullObject || missing.size() == 1 && !isFilledElsewhere
                ? Optional.empty()
                : Optional.of(program.finding(
                        subtype,
                        missing.getFirst(),
                        DesignPrinciple.INTERFACE_SEGREGATION,
                        promised(supertype, subtype, missing)
                                + "Split "
                                + supertype.name()
                                + ", so that "
                                + subtype.name()
                                + " only implements what it can do."));
    }

    private static String promised(DeclaredType supertype, DeclaredType subtype, List<MethodTree> methods) {
        return subtype.name()
                + (isRefused(methods.getFirst()) ? " refuses " : " ignores ")
                + HumanFormat.list(methods.stream().map(ParsedProgram::name).toList())
                + ", which "
                + supertype.name()
                + " promises. ";
    }

    private static Stream<MethodTree> unfilled(DeclaredType type) {
        return type.methods().stream()
                .filter(method -> isUnfilled(method) && !method.getName().contentEquals("close"));
    }

    private static Optional<MethodTree> declared(DeclaredType supertype, MethodTree method) {
        return supertype.methods().stream()
                .filter(each ->
                        each.getName().equals(method.getName()) && types(each).equals(types(method)))
                .findFirst();
    }

    private static List<String> types(MethodTree method) {
        return method.getParameters().stream()
                .map(parameter -> String.valueOf(parameter.getType()))
                .toList();
    }

    private static boolean isUnfilled(MethodTree method) {
        BlockTree body = method.getBody();
        return isRefused(method)
                || body != null
                        && body.getStatements().isEmpty()
                        && String.valueOf(method.getReturnType()).equals("void");
    }

    private static boolean isRefused(MethodTree method) {
        BlockTree body = method.getBody();
        if (body == null || body.getStatements().size() != 1) {
            return false;
        }
        StatementTree only = body.getStatements().getFirst();
        return only instanceof ThrowTree thrown
                && thrown.getExpression() instanceof NewClassTree created
                && ParsedProgram.simpleName(created.getIdentifier()).equals("UnsupportedOperationException");
    }
}
