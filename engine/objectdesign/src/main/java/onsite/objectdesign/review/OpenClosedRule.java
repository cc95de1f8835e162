package onsite.objectdesign.review;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BindingPatternTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ConstantCaseLabelTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.DefaultCaseLabelTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import onsite.exercise.text.HumanFormat;
import org.jspecify.annotations.Nullable;

/// Flags open–closed violations: code that has to change in several places for a new kind of thing.
///
/// - Several methods branch on the constants of an enum. One place that does is fine. So are `switch` expressions
///   without `default`, because the compiler finds them, unless three of them only look up constant values. Only enums
///   that are likely to grow count: the interviewer's with three or more constants, and the candidate's if they are
///   called a type or kind.
/// - A method tests the class of an object, although its supertype isn't sealed.
final class OpenClosedRule implements DesignReviewRule {
    private static final int GROWN = 3;

    /// A method that distinguishes constants of an enum.
    private record Place(DeclaredType type, MethodTree method, Checks checks) {}

    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        var findings = new ArrayList<DesignFlaw>();
        var places = new LinkedHashMap<DeclaredType, List<Place>>();
        List<DeclaredType> choices = Stream.concat(
                        program.given().stream(),
                        program.own().stream()
                                .filter(type -> !type.nested())
                                .filter(type -> type.name().matches(".*(Type|Kind|Category)")))
                .filter(type -> type.constants().size() >= GROWN)
                .toList();
        for (DeclaredType type : program.own()) {
            for (MethodTree method : type.constructorsAndMethods()) {
                asked(program, type, method).ifPresent(findings::add);
                List<Tree> nodes = SyntaxTrees.nodes(method);
                for (DeclaredType choice : choices) {
                    var checks = new Checks(choice);
                    nodes.forEach(checks::inspect);
                    if (checks.isChoice()
                            && (checks.isTable || !checks.isExhaustive)
                            && !type.name().equals(choice.name())) {
                        places.computeIfAbsent(choice, _ -> new ArrayList<>()).add(new Place(type, method, checks));
                    }
                }
            }
        }
        places.forEach((choice, all) -> {
            boolean isChecked = all.stream().allMatch(place -> place.checks.isExhaustive);
            if (all.size() > (isChecked ? 2 : 1)) {
                findings.add(repeated(program, choice, all));
            }
        });
        return findings;
    }

    private static DesignFlaw repeated(ParsedProgram program, DeclaredType choice, List<Place> places) {
        List<String> names = places.stream()
                .map(place -> ParsedProgram.name(place.method))
                .distinct()
                .toList();
        Place first = places.getFirst();
        return program.finding(
                first.type,
                first.checks.first.orElseThrow(),
                DesignPrinciple.OPEN_CLOSED,
                "A new %s changes %s. Move what depends on the %s into one class."
                        .formatted(choice.name(), HumanFormat.list(names), choice.name()));
    }

    /// Flags a method that branches on the subtypes of an unsealed type.
    private static Optional<DesignFlaw> asked(ParsedProgram program, DeclaredType type, MethodTree method) {
        var asked = new Asked();
        asked.scan(method, null);
        return program.all()
                .filter(supertype -> !ParsedProgram.has(supertype.tree().getModifiers(), Modifier.SEALED))
                .flatMap(supertype -> asked.places.values().stream()
                        .flatMap(places -> asked(program, type, method, supertype, places)))
                .findFirst();
    }

    /// @param places the method's type tests, by the tested type's name
    private static Stream<DesignFlaw> asked(
            ParsedProgram program,
            DeclaredType type,
            MethodTree method,
            DeclaredType supertype,
            Map<String, Tree> places) {
        List<String> subtypes = program.subtypes(supertype).stream()
                .map(DeclaredType::name)
                .filter(places::containsKey)
                .toList();
        return subtypes.size() < 2
                ? Stream.empty()
                : Stream.of(program.finding(
                        type,
                        places.values().iterator().next(),
                        DesignPrinciple.OPEN_CLOSED,
                        "%s asks for %s, so a new %s changes it. Declare a method in %s, and let each class implement it."
                                .formatted(
                                        ParsedProgram.name(method),
                                        HumanFormat.list(subtypes),
                                        supertype.name(),
                                        supertype.name())));
    }

    /// Looks for classes in `instanceof` and in patterns.
    private static final class Asked extends TreeScanner<@Nullable Void, @Nullable Void> {
        private static final String SWITCH = "switch";

        /// Keyed by the tested object, because `a instanceof King && b instanceof Rook` isn't a branch on one
        /// object's type.
        private final Map<String, Map<String, Tree>> places = new LinkedHashMap<>();

        private String object = SWITCH;

        private void add(Tree type, Tree place) {
            places.computeIfAbsent(object, _ -> new LinkedHashMap<>())
                    .putIfAbsent(ParsedProgram.simpleName(type), place);
        }

        @Override
        public @Nullable Void visitInstanceOf(InstanceOfTree tree, @Nullable Void nothing) {
            scan(tree.getExpression(), null);
            object = tree.getExpression().toString();
            if (tree.getPattern() == null) {
                add(tree.getType(), tree);
            }
            scan(tree.getPattern(), null);
            object = SWITCH;
            return null;
        }

        @Override
        public @Nullable Void visitBindingPattern(BindingPatternTree tree, @Nullable Void nothing) {
            add(tree.getVariable().getType(), tree);
            return super.visitBindingPattern(tree, null);
        }

        @Override
        public @Nullable Void visitDeconstructionPattern(DeconstructionPatternTree tree, @Nullable Void nothing) {
            add(tree.getDeconstructor(), tree);
            return null;
        }
    }

    /// Looks for comparisons with the constants of one enum.
    private static final class Checks {
        private final String name;
        private final Set<String> all;

        /// The compared constants, by the expression they're compared with.
        private final Map<String, Set<String>> constants = new HashMap<>();

        private Optional<Tree> first = Optional.empty();

        /// Whether the compiler complains if a constant is added.
        private boolean isExhaustive = true;

        /// Whether it only looks up constant values, which could be in one place.
        private boolean isTable = true;

        Checks(DeclaredType choice) {
            this.name = choice.name();
            this.all = choice.constants();
        }

        /// `king.kind() == KING && rook.kind() == ROOK` doesn't distinguish kinds.
        boolean isChoice() {
            return constants.values().stream().anyMatch(each -> each.size() > 1);
        }

        private void add(String compared, String constant, Tree place) {
            constants.computeIfAbsent(compared, _ -> new HashSet<>()).add(constant);
            first = first.or(() -> Optional.of(place));
        }

        private void compared(ExpressionTree other, ExpressionTree value, Tree place) {
            if (value instanceof MemberSelectTree constant
                    && ParsedProgram.simpleName(constant.getExpression()).equals(name)
                    && all.contains(constant.getIdentifier().toString())) {
                add(other.toString(), constant.getIdentifier().toString(), place);
                isExhaustive = false;
            }
        }

        void inspect(Tree node) {
            switch (node) {
                case BinaryTree tree
                when tree.getKind() == Tree.Kind.EQUAL_TO || tree.getKind() == Tree.Kind.NOT_EQUAL_TO -> {
                    compared(tree.getRightOperand(), tree.getLeftOperand(), tree);
                    compared(tree.getLeftOperand(), tree.getRightOperand(), tree);
                }
                case MethodInvocationTree tree
                when tree.getMethodSelect() instanceof MemberSelectTree method
                        && method.getIdentifier().contentEquals("equals")
                        && tree.getArguments().size() == 1 -> {
                    ExpressionTree argument = tree.getArguments().getFirst();
                    compared(argument, method.getExpression(), tree);
                    compared(method.getExpression(), argument, tree);
                }
                case SwitchTree tree -> cases(tree, tree.getCases(), false);
                case SwitchExpressionTree tree -> cases(tree, tree.getCases(), true);
                default -> {}
            }
        }

        private void cases(Tree tree, List<? extends CaseTree> cases, boolean isExpression) {
            List<String> labels = cases.stream()
                    .flatMap(each -> each.getLabels().stream())
                    .filter(ConstantCaseLabelTree.class::isInstance)
                    .map(label -> ((ConstantCaseLabelTree) label).getConstantExpression())
                    .map(ParsedProgram::simpleName)
                    .toList();
            if (!labels.isEmpty() && all.containsAll(labels)) {
                labels.forEach(label -> add("switch", label, tree));
                isExhaustive &= isExpression
                        && cases.stream()
                                .flatMap(each -> each.getLabels().stream())
                                .noneMatch(DefaultCaseLabelTree.class::isInstance);
                isTable &= cases.stream().allMatch(each -> each.getBody() instanceof LiteralTree);
            }
        }
    }
}
