package onsite.objectdesign.review;

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Flags code that reads the clock or generates random numbers directly, which makes it untestable.
///
/// Exempt are `System.nanoTime()`, which only measures durations, `main`, arguments of `this(…)`, and classes that
/// exist to hide a clock or a random source behind an interface.
final class ClockAndRandomRule implements DesignReviewRule {
    private static final Set<String> TIMES =
            Set.of("Instant", "LocalDate", "LocalTime", "LocalDateTime", "ZonedDateTime", "OffsetDateTime");
    private static final Set<String> TIME_CALLS =
            Set.of("System.currentTimeMillis", "Clock.systemUTC", "Clock.systemDefaultZone", "Calendar.getInstance");
    private static final Set<String> RANDOM_CALLS = Set.of("Math.random", "ThreadLocalRandom.current");

    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        var findings = new ArrayList<DesignFlaw>();
        for (DeclaredType type : program.own()) {
            boolean hidesOne = !type.supertypes().isEmpty() && type.methods().size() == 1;
            for (Tree member : hidesOne ? List.<Tree>of() : type.tree().getMembers()) {
                if (!(member instanceof MethodTree method && method.getName().contentEquals("main"))) {
                    for (Tree node : SyntaxTrees.nodes(member, ClockAndRandomRule::isExempt)) {
                        advice(node, member)
                                .ifPresent(advice -> findings.add(
                                        program.finding(type, node, DesignPrinciple.INJECTED_INPUTS, advice)));
                    }
                }
            }
        }
        return findings;
    }

    private static boolean isExempt(Tree node) {
        return SyntaxTrees.isNamedType(node)
                || (node instanceof MethodInvocationTree call && name(call).equals("this"));
    }

    private static Optional<String> advice(Tree node, Tree member) {
        if (node instanceof MethodInvocationTree tree) {
            String call = name(tree);
            int arguments = tree.getArguments().size();
            if (arguments == 0
                    && (TIME_CALLS.contains(call)
                            || (call.endsWith(".now") && TIMES.contains(call.replace(".now", ""))))) {
                return Optional.of(time(call + "()", member));
            }
            if ((arguments == 0 && RANDOM_CALLS.contains(call))
                    || (arguments == 1 && call.equals("Collections.shuffle"))) {
                return Optional.of(random(call + "()"));
            }
        }
        if (node instanceof NewClassTree tree && tree.getArguments().isEmpty()) {
            return switch (ParsedProgram.simpleName(tree.getIdentifier())) {
                case "Random", "SecureRandom" -> Optional.of(random("new Random()"));
                case "Date" -> Optional.of(time("new Date()", member));
                default -> Optional.empty();
            };
        }
        return Optional.empty();
    }

    /// Such as `Instant.now`, without the package.
    private static String name(MethodInvocationTree call) {
        return call.getMethodSelect().toString().replaceFirst("^java\\.(time|util|util\\.concurrent)\\.", "");
    }

    private static String time(String call, Tree member) {
        List<? extends VariableTree> parameters =
                member instanceof MethodTree method ? method.getParameters() : List.of();
        String instead = parameters.stream()
                .filter(each -> TIMES.contains(ParsedProgram.simpleName(each.getType())))
                .findFirst()
                .map(each -> "Use " + each.getName() + ", which the method gets.")
                .orElse("Pass the time as a parameter, or an InstantSource to the constructor.");
        return call + " reads the computer's clock, so no test can choose the time. " + instead;
    }

    private static String random(String call) {
        return call + " returns a different result on every run, so tests can't predict it. Pass the"
                + " random source to the constructor.";
    }
}
