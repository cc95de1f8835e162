package onsite.objectdesign.review;

import static java.util.Comparator.comparingInt;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.text.HumanFormat;
import org.jspecify.annotations.Nullable;

/// Flags classes with more than one reason to change.
///
/// - Three or more collections are looked up by the same key, which points to a missing class.
/// - The methods form two groups that share neither a field nor a call, and both change fields.
final class SingleResponsibilityRule implements DesignReviewRule {
    private static final int COLLECTIONS_MIN = 3;
    private static final int STATEMENTS_MIN = 4;
    private static final Set<String> LOOKUPS =
            Set.of("get", "set", "put", "merge", "containsKey", "getOrDefault", "computeIfAbsent", "putIfAbsent");

    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        var findings = new ArrayList<DesignFlaw>();
        for (DeclaredType type : program.own()) {
            if (type.isClass()) {
                parallel(program, type).or(() -> separate(program, type)).ifPresent(findings::add);
            }
        }
        return findings;
    }

    /// Flags parallel collections, if two methods look them up together.
    private static Optional<DesignFlaw> parallel(ParsedProgram program, DeclaredType type) {
        List<Set<String>> together =
                type.constructorsAndMethods().stream().map(Lookups::of).toList();
        Set<String> most = Set.of();
        for (int i = 0; i < together.size(); i++) {
            for (int j = 0; j < i; j++) {
                var both = new HashSet<>(together.get(i));
                both.retainAll(together.get(j));
                if (both.size() > most.size()) {
                    most = both;
                }
            }
        }
        Set<String> found = most;
        List<VariableTree> fields = type.fields().stream()
                .filter(field -> found.contains(field.getName().toString()))
                .toList();
        return fields.size() < COLLECTIONS_MIN
                ? Optional.empty()
                : Optional.of(program.finding(
                        type,
                        fields.getFirst(),
                        DesignPrinciple.SINGLE_RESPONSIBILITY,
                        HumanFormat.list(names(fields))
                                + " are parallel collections. Write a class with a field for"
                                + " each, and keep one collection of its objects."));
    }

    private static List<String> names(List<VariableTree> fields) {
        return fields.stream().map(field -> field.getName().toString()).toList();
    }

    /// Which collections a method looks up by the same key. Of an `if`, only one branch counts:
    /// collections in different branches are alternatives.
    private static final class Lookups extends TreeScanner<@Nullable Void, @Nullable Void> {
        private final Map<String, Integer> declarations = new HashMap<>();
        private Map<String, Set<String>> fieldsByKey = new LinkedHashMap<>();

        static Set<String> of(MethodTree method) {
            var lookups = new Lookups();
            lookups.scan(method, null);
            return lookups.fieldsByKey.values().stream()
                    .max(comparingInt(Set::size))
                    .orElse(Set.of());
        }

        /// Counts declarations, because two loops may both call their variable `i`.
        @Override
        public @Nullable Void visitVariable(VariableTree tree, @Nullable Void nothing) {
            declarations.merge(tree.getName().toString(), 1, Integer::sum);
            return super.visitVariable(tree, null);
        }

        private void add(ExpressionTree collection, ExpressionTree key) {
            if (collection instanceof IdentifierTree field
                    && !declarations.containsKey(field.getName().toString())
                    && !(key instanceof LiteralTree)) {
                fieldsByKey
                        .computeIfAbsent(key + " " + declarations.get(key.toString()), _ -> new HashSet<>())
                        .add(field.getName().toString());
            }
        }

        @Override
        public @Nullable Void visitIf(IfTree tree, @Nullable Void nothing) {
            scan(tree.getCondition(), null);
            Map<String, Set<String>> before = copy();
            scan(tree.getThenStatement(), null);
            Map<String, Set<String>> after = fieldsByKey;
            fieldsByKey = before;
            scan(tree.getElseStatement(), null);
            after.forEach((key, fields) -> fieldsByKey.merge(key, fields, (a, b) -> a.size() < b.size() ? b : a));
            return null;
        }

        private Map<String, Set<String>> copy() {
            var copy = new LinkedHashMap<String, Set<String>>();
            fieldsByKey.forEach((key, fields) -> copy.put(key, new HashSet<>(fields)));
            return copy;
        }

        @Override
        public @Nullable Void visitArrayAccess(ArrayAccessTree tree, @Nullable Void nothing) {
            add(tree.getExpression(), tree.getIndex());
            return super.visitArrayAccess(tree, null);
        }

        @Override
        public @Nullable Void visitMethodInvocation(MethodInvocationTree tree, @Nullable Void nothing) {
            if (tree.getMethodSelect() instanceof MemberSelectTree method
                    && LOOKUPS.contains(method.getIdentifier().toString())
                    && !tree.getArguments().isEmpty()) {
                add(method.getExpression(), tree.getArguments().getFirst());
            }
            return super.visitMethodInvocation(tree, null);
        }
    }

    private static Optional<DesignFlaw> separate(ParsedProgram program, DeclaredType type) {
        var fields = new HashSet<>(names(type.fields()));
        var groups = new ArrayList<Group>();
        for (MethodTree method : type.methods()) {
            var group = new Group(method, fields);
            for (Group other : List.copyOf(groups)) {
                if (group.touches(other)) {
                    groups.remove(other);
                    group.add(other);
                }
            }
            groups.add(group);
        }
        List<Group> jobs = groups.stream().filter(Group::isJob).toList();
        if (jobs.size() < 2) {
            return Optional.empty();
        }
        Group second = jobs.getLast();
        return Optional.of(program.finding(
                type,
                second.methods.getFirst(),
                DesignPrinciple.SINGLE_RESPONSIBILITY,
                HumanFormat.list(second.methods.stream()
                                .map(method -> method.getName() + "()")
                                .toList())
                        + " share no field with the rest of "
                        + type.name()
                        + ". Move them to a class of their own, with "
                        + HumanFormat.list(second.fields.stream().sorted().toList())
                        + "."));
    }

    /// Methods that are connected by fields or calls.
    private static final class Group {
        private final List<MethodTree> methods = new ArrayList<>();
        private final Set<String> fields = new HashSet<>();
        private final Set<String> changes = new HashSet<>();
        private final Set<String> calls = new HashSet<>();
        private int statements;

        Group(MethodTree method, Set<String> all) {
            methods.add(method);
            calls.add(method.getName().toString());
            changes.addAll(FieldMutationFinder.in(method));
            changes.retainAll(all);
            for (Tree node : SyntaxTrees.nodes(method.getBody())) {
                if (node instanceof IdentifierTree identifier) {
                    String name = identifier.getName().toString();
                    (all.contains(name) ? fields : calls).add(name);
                } else if (node instanceof MemberSelectTree member
                        && member.getExpression().toString().equals("this")) {
                    fields.add(member.getIdentifier().toString());
                }
            }
            statements = SyntaxTrees.statements(method.getBody());
            calls.remove("this");
            calls.remove("super");
            if (statements < 2) {
                statements = 0; // an accessor
            }
        }

        boolean touches(Group other) {
            return fields.stream().anyMatch(other.fields::contains)
                    || calls.stream().anyMatch(other.calls::contains);
        }

        void add(Group other) {
            methods.addAll(0, other.methods);
            fields.addAll(other.fields);
            changes.addAll(other.changes);
            calls.addAll(other.calls);
            statements += other.statements;
        }

        /// Whether the group is a responsibility of its own. Accessors and read-only methods aren't.
        boolean isJob() {
            return methods.size() > 1 && !changes.isEmpty() && statements >= STATEMENTS_MIN;
        }
    }
}
