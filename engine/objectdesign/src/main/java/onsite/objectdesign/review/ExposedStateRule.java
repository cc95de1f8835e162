package onsite.objectdesign.review;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/// Flags state that other classes can change behind an object's back.
///
/// - A field is public, or another class assigns it.
/// - A method returns a collection that the object itself changes.
/// - The constructor keeps the interviewer's collection, and the object changes it.
final class ExposedStateRule implements DesignReviewRule {
    private static final Set<String> COLLECTIONS = Set.of(
            "List",
            "ArrayList",
            "LinkedList",
            "Set",
            "HashSet",
            "TreeSet",
            "LinkedHashSet",
            "Map",
            "HashMap",
            "TreeMap",
            "LinkedHashMap",
            "EnumMap",
            "Collection",
            "Deque",
            "ArrayDeque",
            "Queue",
            "PriorityQueue");

    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        var findings = new ArrayList<DesignFlaw>();
        for (DeclaredType type : program.own()) {
            if (type.isClass() && !type.nested()) {
                fields(program, type).forEach(findings::add);
                open(program, type).forEach(findings::add);
                Set<String> changed = changed(type);
                returned(program, type, changed).forEach(findings::add);
                kept(program, type, changed).forEach(findings::add);
            }
        }
        return findings;
    }

    private static Stream<DesignFlaw> fields(ParsedProgram program, DeclaredType type) {
        return type.fields().stream()
                .filter(field -> !ParsedProgram.has(field.getModifiers(), Modifier.FINAL)
                        && !ParsedProgram.has(field.getModifiers(), Modifier.PRIVATE))
                .flatMap(field -> {
                    String name = type.name() + "." + field.getName();
                    Optional<DeclaredType> writer =
                            writer(program, type, field.getName().toString());
                    boolean isPublic = ParsedProgram.has(field.getModifiers(), Modifier.PUBLIC);
                    return writer.isEmpty() && !isPublic
                            ? Stream.empty()
                            : Stream.of(program.finding(
                                    type,
                                    field,
                                    DesignPrinciple.ENCAPSULATION,
                                    "Every class can change "
                                            + name
                                            + writer.map(each -> ", and " + each.name() + " does")
                                                    .orElse("")
                                            + ". Make it private, and change it only in methods of "
                                            + type.name()
                                            + "."));
                });
    }

    /// Flags final but non-private collections, which any class can modify.
    private static Stream<DesignFlaw> open(ParsedProgram program, DeclaredType type) {
        Set<String> filled = FieldMutationFinder.filled(type);
        return type.fields().stream()
                .filter(field -> ParsedProgram.has(field.getModifiers(), Modifier.FINAL)
                        && !ParsedProgram.has(field.getModifiers(), Modifier.PRIVATE)
                        && COLLECTIONS.contains(ParsedProgram.simpleName(field.getType()))
                        && filled.contains(field.getName().toString()))
                .map(field -> program.finding(
                        type,
                        field,
                        DesignPrinciple.ENCAPSULATION,
                        "Every class can change what's in %s.%s. Make it private, and change it only in methods of %s."
                                .formatted(type.name(), field.getName(), type.name())));
    }

    /// Another class that assigns this field. Empty if a second type has a field of this name.
    private static Optional<DeclaredType> writer(ParsedProgram program, DeclaredType owner, String field) {
        long owners = program.own().stream()
                .flatMap(type -> type.fields().stream())
                .filter(each -> each.getName().contentEquals(field))
                .count();
        return owners > 1
                ? Optional.empty()
                : program.own().stream()
                        .filter(type -> type.unit() != owner.unit())
                        .filter(type -> assigns(type, field))
                        .findFirst();
    }

    /// Whether the type assigns a field of this name in another object.
    private static boolean assigns(DeclaredType type, String field) {
        return SyntaxTrees.assigned(type.tree())
                .anyMatch(variable -> variable instanceof MemberSelectTree member
                        && !member.getExpression().toString().equals("this")
                        && member.getIdentifier().contentEquals(field));
    }

    /// The private collections that the class changes, and those within them.
    private static Set<String> changed(DeclaredType type) {
        Set<String> collections = type.fields().stream()
                .filter(field -> ParsedProgram.has(field.getModifiers(), Modifier.PRIVATE)
                        && COLLECTIONS.contains(ParsedProgram.simpleName(field.getType())))
                .map(field -> field.getName().toString())
                .collect(Collectors.toSet());
        return FieldMutationFinder.filled(type).stream()
                .filter(name -> collections.contains(name.replace("…", "")))
                .collect(Collectors.toSet());
    }

    private static Stream<DesignFlaw> returned(ParsedProgram program, DeclaredType type, Set<String> changed) {
        var findings = new ArrayList<DesignFlaw>();
        for (MethodTree method : type.methods()) {
            if (ParsedProgram.has(method.getModifiers(), Modifier.PRIVATE)
                    || !COLLECTIONS.contains(ParsedProgram.simpleName(method.getReturnType()))) {
                continue;
            }
            Set<String> locals = FieldMutationFinder.locals(method);
            var stored = new HashSet<>(changed);
            stored.removeAll(FieldMutationFinder.in(method)); // what it just made is a result
            Predicate<Tree> isLeaf = node ->
                    node instanceof LambdaExpressionTree || node instanceof ClassTree || node instanceof ReturnTree;
            for (Tree node : SyntaxTrees.nodes(method.getBody(), isLeaf)) {
                if (node instanceof ReturnTree result
                        && result.getExpression() != null
                        && FieldMutationFinder.field(result.getExpression(), locals)
                                .filter(stored::contains)
                                .isPresent()) {
                    findings.add(leak(program, type, method, result));
                }
            }
        }
        return findings.stream();
    }

    private static DesignFlaw leak(ParsedProgram program, DeclaredType type, MethodTree method, ReturnTree tree) {
        String kind = ParsedProgram.simpleName(method.getReturnType());
        String copy = kind.equals("List") || kind.equals("Set") || kind.equals("Map") ? kind + ".copyOf(…)" : "a copy";
        return program.finding(
                type,
                tree,
                DesignPrinciple.ENCAPSULATION,
                "Whoever calls %s() can change what %s stores. Return %s."
                        .formatted(method.getName(), type.name(), copy));
    }

    /// Flags a constructor that keeps a caller's collection. Only for the class that the interviewer creates:
    /// within a program, a list may change owners.
    private static Stream<DesignFlaw> kept(ParsedProgram program, DeclaredType type, Set<String> changed) {
        boolean isCreatedByOthers =
                program.given().stream().anyMatch(each -> type.supertypes().contains(each.name()));
        var findings = new ArrayList<DesignFlaw>();
        for (MethodTree constructor : isCreatedByOthers ? type.constructors() : List.<MethodTree>of()) {
            Set<String> parameters = constructor.getParameters().stream()
                    .map(VariableTree::getName)
                    .map(Object::toString)
                    .collect(Collectors.toSet());
            parameters.removeAll(replaced(constructor)); // by a copy, for example
            for (Tree node : SyntaxTrees.nodes(constructor, AssignmentTree.class::isInstance)) {
                if (node instanceof AssignmentTree tree
                        && tree.getExpression() instanceof IdentifierTree value
                        && parameters.contains(value.getName().toString())
                        && FieldMutationFinder.field(tree.getVariable(), parameters)
                                .filter(changed::contains)
                                .isPresent()) {
                    findings.add(kept(program, type, tree, value));
                }
            }
        }
        return findings.stream();
    }

    /// Returns the variables that are reassigned.
    private static Set<String> replaced(MethodTree method) {
        return SyntaxTrees.find(method, AssignmentTree.class)
                .map(AssignmentTree::getVariable)
                .filter(IdentifierTree.class::isInstance)
                .map(Object::toString)
                .collect(Collectors.toSet());
    }

    private static DesignFlaw kept(ParsedProgram program, DeclaredType type, Tree place, IdentifierTree value) {
        return program.finding(
                type,
                place,
                DesignPrinciple.ENCAPSULATION,
                "%s changes a collection that belongs to its caller. Copy %s in the constructor."
                        .formatted(type.name(), value.getName()));
    }
}
