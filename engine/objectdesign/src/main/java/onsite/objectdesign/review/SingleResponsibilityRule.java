package onsite.objectdesign.review;

import static java.util.Comparator.comparingInt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.exercise.text.HumanFormat;
import onsite.objectdesign.review.Outline.Member;
import onsite.objectdesign.review.OutlineNode.Kind;

/// Flags classes with more than one reason to change.
///
/// - Three or more collections are looked up by the same key, which points to a missing class.
/// - The methods form two groups that share neither a field nor a call, and both change fields.
final class SingleResponsibilityRule {
    private static final int COLLECTIONS_MIN = 3;
    private static final int JOB_STATEMENTS_MIN = 4;

    private SingleResponsibilityRule() {}

    static List<DesignFlaw> findings(Outline outline) {
        return outline.types().stream()
                .flatMap(type -> parallel(type).or(() -> separate(type)).stream())
                .toList();
    }

    /// Flags parallel collections, if two methods look them up together.
    private static Optional<DesignFlaw> parallel(Outline.Type type) {
        List<Set<String>> together = type.functions().stream().map(Lookups::of).toList();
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
        List<Member> fields = fields(type, most);
        if (fields.size() < COLLECTIONS_MIN) {
            return Optional.empty();
        }
        return finding(
                fields,
                names(fields) + " are parallel collections. Write a class with a field for each, and keep one"
                        + " collection of its objects.");
    }

    private static Optional<DesignFlaw> separate(Outline.Type type) {
        var groups = new ArrayList<Group>();
        for (Member method : type.methods()) {
            var group = new Group(method);
            for (Group other : List.copyOf(groups)) {
                if (!Collections.disjoint(group.members, other.members)) {
                    groups.remove(other);
                    group.add(other);
                }
            }
            groups.add(group);
        }
        List<Group> jobs = groups.stream().filter(group -> group.isJob(type)).toList();
        if (jobs.size() < 2) {
            return Optional.empty();
        }
        Group second = Collections.min(jobs.reversed(), comparingInt(group -> group.methods.size()));
        return finding(
                second.methods,
                "%s share no field with the rest of %s. Move them to a class of their own, with %s."
                        .formatted(
                                HumanFormat.list(second.methods.stream()
                                        .map(Member::label)
                                        .toList()),
                                type.name(),
                                names(fields(type, second.members))));
    }

    private static List<Member> fields(Outline.Type type, Set<String> names) {
        return type.fields().stream()
                .filter(field -> names.contains(field.name()))
                .toList();
    }

    private static String names(List<Member> fields) {
        return HumanFormat.list(fields.stream().map(Member::name).toList());
    }

    private static Optional<DesignFlaw> finding(List<Member> members, String advice) {
        List<DesignFlaw.Lines> lines =
                members.stream().map(Member::declaration).distinct().toList();
        return Optional.of(new DesignFlaw(lines.getFirst(), DesignPrinciple.SINGLE_RESPONSIBILITY, advice, lines));
    }

    /// Which collections a method looks up by the same key. Of an `if`, only one branch counts:
    /// collections in different branches are alternatives.
    private static final class Lookups {
        /// Counts declarations, because two loops may both call their variable `i`.
        private final Map<String, Integer> declarations = new HashMap<>();

        static Set<String> of(Member function) {
            Map<String, Set<String>> fieldsByKey = new LinkedHashMap<>();
            new Lookups().scan(function.node(), fieldsByKey);
            return fieldsByKey.values().stream().max(comparingInt(Set::size)).orElse(Set.of());
        }

        private void scan(OutlineNode node, Map<String, Set<String>> fieldsByKey) {
            if (node.is(Kind.DECLARATION)) {
                declarations.merge(node.text(), 1, Integer::sum);
            }
            node.lookup()
                    .filter(it -> it.collection().is(Kind.OWN) && !it.key().is(Kind.CONSTANT))
                    .ifPresent(it -> fieldsByKey
                            .computeIfAbsent(identity(it.key()), _ -> new HashSet<>())
                            .add(it.collection().text()));
            var alternatives = new ArrayList<Map<String, Set<String>>>();
            for (OutlineNode child : node.children()) {
                if (node.is(Kind.BRANCH) && child.all(Kind.BLOCK).findAny().isPresent()) {
                    Map<String, Set<String>> copy = new LinkedHashMap<>();
                    fieldsByKey.forEach((key, fields) -> copy.put(key, new HashSet<>(fields)));
                    scan(child, copy);
                    alternatives.add(copy);
                } else {
                    scan(child, fieldsByKey);
                }
            }
            for (Map<String, Set<String>> alternative : alternatives) {
                alternative.forEach(
                        (key, fields) -> fieldsByKey.merge(key, fields, (a, b) -> a.size() < b.size() ? b : a));
            }
        }

        private String identity(OutlineNode key) {
            return key.all()
                    .map(node -> node.text() + "#" + declarations.getOrDefault(node.text(), 0))
                    .collect(Collectors.joining(" "));
        }
    }

    /// Methods that are connected by fields or calls.
    private static final class Group {
        private final List<Member> methods = new ArrayList<>();

        /// The methods' own names, and the fields and methods that they use.
        private final Set<String> members = new HashSet<>();

        Group(Member method) {
            methods.add(method);
            members.add(method.name());
            members.addAll(method.uses());
        }

        void add(Group other) {
            methods.addAll(0, other.methods);
            members.addAll(other.members);
        }

        /// Whether the group is a responsibility of its own. Accessors and read-only methods aren't.
        boolean isJob(Outline.Type type) {
            int statements = methods.stream()
                    .mapToInt(Member::statements)
                    .filter(count -> count > 1)
                    .sum();
            return methods.size() > 1
                    && statements >= JOB_STATEMENTS_MIN
                    && methods.stream()
                            .anyMatch(each -> !fields(type, each.changes()).isEmpty());
        }
    }
}
