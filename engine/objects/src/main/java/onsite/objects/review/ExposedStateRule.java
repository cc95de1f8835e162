package onsite.objects.review;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;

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
        for (SourceType type : program.own()) {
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

    private static Stream<DesignFlaw> fields(ParsedProgram program, SourceType type) {
        return type.fields().stream()
                .filter(field -> !ParsedProgram.has(field.getModifiers(), Modifier.FINAL)
                        && !ParsedProgram.has(field.getModifiers(), Modifier.PRIVATE))
                .flatMap(field -> {
                    String name = type.name() + "." + field.getName();
                    Optional<SourceType> writer =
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
    private static Stream<DesignFlaw> open(ParsedProgram program, SourceType type) {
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
                        "Every class can change what's in "
                                + type.name()
                                + "."
                                + field.getName()
                                + ". Make it private, and change it only in methods of "
                                + type.name()
                                + "."));
    }

    /// Another class that assigns this field. Empty if a second type has a field of this name.
    private static Optional<SourceType> writer(ParsedProgram program, SourceType owner, String field) {
        long owners = program.own().stream()
                .flatMap(type -> type.fields().stream())
                .filter(each -> each.getName().contentEquals(field))
                .count();
        return owners > 1
                ? Optional.empty()
                : program.own().stream()
                        .filter(type -> type.unit() != owner.unit())
                        .filter(type -> {
                            var writes = new Writes();
                            writes.scan(type.tree(), null);
                            return writes.fields.contains(field);
                        })
                        .findFirst();
    }

    /// Fields of other objects that are assigned.
    private static final class Writes extends TreeScanner<@Nullable Void, @Nullable Void> {
        private final Set<String> fields = new HashSet<>();

        private void add(ExpressionTree variable) {
            if (variable instanceof MemberSelectTree field
                    && !field.getExpression().toString().equals("this")) {
                fields.add(field.getIdentifier().toString());
            }
        }

        @Override
        public @Nullable Void visitAssignment(AssignmentTree tree, @Nullable Void nothing) {
            add(tree.getVariable());
            return super.visitAssignment(tree, null);
        }

        @Override
        public @Nullable Void visitCompoundAssignment(CompoundAssignmentTree tree, @Nullable Void nothing) {
            add(tree.getVariable());
            return super.visitCompoundAssignment(tree, null);
        }

        @Override
        public @Nullable Void visitUnary(UnaryTree tree, @Nullable Void nothing) {
            switch (tree.getKind()) {
                case POSTFIX_INCREMENT, POSTFIX_DECREMENT, PREFIX_INCREMENT, PREFIX_DECREMENT ->
                    add(tree.getExpression());
                default -> {}
            }
            return super.visitUnary(tree, null);
        }
    }

    /// The private collections that the class changes, and those within them.
    private static Set<String> changed(SourceType type) {
        Set<String> collections = type.fields().stream()
                .filter(field -> ParsedProgram.has(field.getModifiers(), Modifier.PRIVATE)
                        && COLLECTIONS.contains(ParsedProgram.simpleName(field.getType())))
                .map(field -> field.getName().toString())
                .collect(Collectors.toSet());
        return FieldMutationFinder.filled(type).stream()
                .filter(name -> collections.contains(name.replace("…", "")))
                .collect(Collectors.toSet());
    }

    private static Stream<DesignFlaw> returned(ParsedProgram program, SourceType type, Set<String> changed) {
        var findings = new ArrayList<DesignFlaw>();
        for (MethodTree method : type.methods()) {
            if (ParsedProgram.has(method.getModifiers(), Modifier.PRIVATE)
                    || !COLLECTIONS.contains(ParsedProgram.simpleName(method.getReturnType()))) {
                continue;
            }
            Set<String> locals = FieldMutationFinder.locals(method);
            var stored = new HashSet<>(changed);
            stored.removeAll(FieldMutationFinder.in(method)); // what it just made is a result
            new TreeScanner<@Nullable Void, @Nullable Void>() {
                @Override
                public @Nullable Void visitLambdaExpression(LambdaExpressionTree tree, @Nullable Void nothing) {
                    return null;
                }

                @Override
                public @Nullable Void visitClass(ClassTree tree, @Nullable Void nothing) {
                    return null;
                }

                @Override
                public @Nullable Void visitReturn(ReturnTree tree, @Nullable Void nothing) {
                    Optional.ofNullable(tree.getExpression())
                            .flatMap(value -> FieldMutationFinder.field(value, locals))
                            .filter(stored::contains)
                            .map(_ -> leak(program, type, method, tree))
                            .ifPresent(findings::add);
                    return null;
                }
            }.scan(method.getBody(), null);
        }
        return findings.stream();
    }

    private static DesignFlaw leak(ParsedProgram program, SourceType type, MethodTree method, ReturnTree tree) {
        String kind = ParsedProgram.simpleName(method.getReturnType());
        String copy = kind.equals("List") || kind.equals("Set") || kind.equals("Map") ? kind + ".copyOf(…)" : "a copy";
        return program.finding(
                type,
                tree,
                DesignPrinciple.ENCAPSULATION,
                "Whoever calls "
                        + method.getName()
                        + "() can change what "
                        + type.name()
                        + " stores. Return "
                        + copy
                        + ".");
    }

    /// Flags a constructor that keeps a caller's collection. Only for the class that the interviewer creates:
    /// within a program, a list may change owners.
    private static Stream<DesignFlaw> kept(ParsedProgram program, SourceType type, Set<String> changed) {
        boolean isCreatedByOthers =
                program.given().stream().anyMatch(each -> type.supertypes().contains(each.name()));
        var findings = new ArrayList<DesignFlaw>();
        for (MethodTree constructor : isCreatedByOthers ? type.constructors() : List.<MethodTree>of()) {
            Set<String> parameters = constructor.getParameters().stream()
                    .map(VariableTree::getName)
                    .map(Object::toString)
                    .collect(Collectors.toSet());
            parameters.removeAll(replaced(constructor)); // by a copy, for example
            new TreeScanner<@Nullable Void, @Nullable Void>() {
                @Override
                public @Nullable Void visitAssignment(AssignmentTree tree, @Nullable Void nothing) {
                    if (tree.getExpression() instanceof IdentifierTree value
                            && parameters.contains(value.getName().toString())
                            && FieldMutationFinder.field(tree.getVariable(), parameters)
                                    .filter(changed::contains)
                                    .isPresent()) {
                        findings.add(kept(program, type, tree, value));
                    }
                    return null;
                }
            }.scan(constructor, null);
        }
        return findings.stream();
    }

    /// Returns the variables that are reassigned.
    private static Set<String> replaced(MethodTree method) {
        var replaced = new HashSet<String>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitAssignment(AssignmentTree tree, @Nullable Void nothing) {
                if (tree.getVariable() instanceof IdentifierTree variable) {
                    replaced.add(variable.getName().toString());
                }
                return super.visitAssignment(tree, null);
            }
        }.scan(method, null);
        return replaced;
    }

    private static DesignFlaw kept(ParsedProgram program, SourceType type, Tree place, IdentifierTree value) {
        return program.finding(
                type,
                place,
                DesignPrinciple.ENCAPSULATION,
                type.name()
                        + " changes a collection that belongs to its caller. Copy "
                        + value.getName()
                        + " in the constructor.");
    }
}
