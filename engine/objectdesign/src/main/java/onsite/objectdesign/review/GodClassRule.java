package onsite.objectdesign.review;

import static java.util.Comparator.comparingInt;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.objectdesign.review.Outline.Member;
import onsite.objectdesign.review.OutlineNode.Kind;

/// Flags a design in which one class has nearly all the logic. This finding rules out a yes in a mock round.
///
/// Logic is measured in syntax nodes, so that a long stream weighs as much as the loop that it replaces. Constructors,
/// accessors and `toString` have none, so types that only hold data don't change the result.
final class GodClassRule {
    private static final int PERCENT_MIN = 90;

    /// The smallest class that's too large, in stage 1, in stage 2, and later. One class may be right for a single
    /// requirement, but the more of them it serves, the surer it has several jobs. A statement has about 8 nodes.
    private static final List<Integer> WEIGHT_MIN = List.of(400, 145, 100);

    /// In nodes. Branches are short, but they're what makes a class hard to change.
    private static final int BRANCH_WEIGHT = 5;

    private static final int QUOTES_MAX = 4;

    private static final Set<String> BOILERPLATE =
            Set.of("toString", "String", "__str__", "__repr__", "__eq__", "__hash__");

    /// The logic of one class, or of a file that only has free functions.
    private record Part(String name, List<Member> functions) {
        int size() {
            return functions.stream().mapToInt(GodClassRule::size).sum();
        }

        long weight() {
            long branches = functions.stream()
                    .flatMap(each -> each.node().all(Kind.BRANCH))
                    .count();
            return size() + BRANCH_WEIGHT * branches;
        }
    }

    private GodClassRule() {}

    /// @param stage from 1
    static List<DesignFlaw> findings(Outline outline, int stage) {
        List<Part> parts = parts(outline);
        int all = parts.stream().mapToInt(Part::size).sum();
        int weightMin = WEIGHT_MIN.get(Math.min(stage, WEIGHT_MIN.size()) - 1);
        return parts.stream()
                .filter(part -> 100 * part.size() >= PERCENT_MIN * all && part.weight() >= weightMin)
                .map(part -> finding(part, all))
                .toList();
    }

    /// A free function helps the largest class in its file, like a private static method. One that nobody calls by name
    /// is a strategy, and stands alone.
    private static List<Part> parts(Outline outline) {
        Set<String> called = outline.functions()
                .flatMap(function -> function.node().all(Kind.CALL))
                .map(call -> call.children().getFirst().text())
                .collect(Collectors.toSet());
        var parts = new ArrayList<Part>();
        Map<String, List<Member>> helpersByFile = new LinkedHashMap<>();
        var strategies = new ArrayList<Part>();
        for (Outline.Type type : outline.types()) {
            List<Member> logic =
                    type.functions().stream().filter(GodClassRule::hasLogic).toList();
            if (!type.name().isEmpty()) {
                parts.add(new Part(type.name(), new ArrayList<>(logic)));
                continue;
            }
            for (Member function : logic) {
                if (called.contains(function.name())) {
                    helpersByFile
                            .computeIfAbsent(function.file(), _ -> new ArrayList<>())
                            .add(function);
                } else {
                    strategies.add(new Part(function.label(), List.of(function)));
                }
            }
        }
        helpersByFile.forEach((file, helpers) -> parts.stream()
                .filter(part ->
                        part.functions.stream().anyMatch(each -> each.file().equals(file)))
                .max(comparingInt(Part::size))
                .ifPresentOrElse(part -> part.functions.addAll(helpers), () -> parts.add(new Part(file, helpers))));
        parts.addAll(strategies);
        return parts;
    }

    private static boolean isGoConstructor(Member function) {
        return function.file().endsWith(".go")
                && (function.name().startsWith("New") || function.name().startsWith("new"));
    }

    private static boolean hasLogic(Member function) {
        return !function.isConstructor()
                && !isGoConstructor(function)
                && !BOILERPLATE.contains(function.name())
                && !body(function).children().stream().allMatch(GodClassRule::isTrivial);
    }

    /// Whether it only gets or sets a value.
    private static boolean isTrivial(OutlineNode node) {
        return switch (node.kind()) {
            case OWN, LOCAL, CONSTANT -> true;
            case EXIT, ASSIGNMENT, WRITE, MEMBER -> node.children().stream().allMatch(GodClassRule::isTrivial);
            default -> false;
        };
    }

    private static OutlineNode body(Member function) {
        return function.node().children().getLast();
    }

    private static int size(Member function) {
        return (int) body(function).all().filter(node -> !node.is(Kind.BLOCK)).count();
    }

    private static DesignFlaw finding(Part part, int all) {
        List<DesignFlaw.Lines> largest = part.functions.stream()
                .sorted(comparingInt(GodClassRule::size).reversed())
                .limit(QUOTES_MAX)
                .map(Member::declaration)
                .toList();
        String share = part.size() == all ? "all" : 100 * part.size() / all + "%";
        String advice = part.name + " does everything: it has " + share
                + " of your logic. Give each job a type of its own, with the data and the rules for that job.";
        return new DesignFlaw(largest.getFirst(), DesignPrinciple.DIVIDED_WORK, advice, largest);
    }
}
