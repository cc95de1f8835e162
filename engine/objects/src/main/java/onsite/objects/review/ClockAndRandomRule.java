package onsite.objects.review;

import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
        for (SourceType type : program.own()) {
            boolean hidesOne = !type.supertypes().isEmpty() && type.methods().size() == 1;
            for (Tree member : hidesOne ? List.<Tree>of() : type.tree().getMembers()) {
                if (!(member instanceof MethodTree method && method.getName().contentEquals("main"))) {
                    new Calls(program, type, member, findings).scan(member, null);
                }
            }
        }
        return findings;
    }

    private static final class Calls extends TreeScanner<@Nullable Void, @Nullable Void> {
        private final ParsedProgram program;
        private final SourceType type;
        private final Tree member;
        private final List<DesignFlaw> findings;

        Calls(ParsedProgram program, SourceType type, Tree member, List<DesignFlaw> findings) {
            this.program = program;
            this.type = type;
            this.member = member;
            this.findings = findings;
        }

        @Override
        public @Nullable Void visitClass(com.sun.source.tree.ClassTree tree, @Nullable Void nothing) {
            // Nested types are checked separately.
            return tree.getSimpleName().isEmpty() ? super.visitClass(tree, null) : null;
        }

        @Override
        public @Nullable Void visitMethodInvocation(MethodInvocationTree tree, @Nullable Void nothing) {
            String call = withoutPackage(tree.getMethodSelect());
            int arguments = tree.getArguments().size();
            if (call.equals("this")) {
                return null;
            }
            if (arguments == 0
                    && (TIME_CALLS.contains(call)
                            || call.endsWith(".now") && TIMES.contains(call.replace(".now", "")))) {
                time(tree, call + "()");
            } else if (arguments == 0 && RANDOM_CALLS.contains(call)) {
                random(tree, call + "()");
            } else if (arguments == 1 && call.equals("Collections.shuffle")) {
                random(tree, "Collections.shuffle()");
            }
            return super.visitMethodInvocation(tree, null);
        }

        @Override
        public @Nullable Void visitNewClass(NewClassTree tree, @Nullable Void nothing) {
            if (tree.getArguments().isEmpty()) {
                switch (ParsedProgram.simpleName(tree.getIdentifier())) {
                    case "Random", "SecureRandom" -> random(tree, "new Random()");
                    case "Date" -> time(tree, "new Date()");
                    default -> {}
                }
            }
            return super.visitNewClass(tree, null);
        }

        private static String withoutPackage(ExpressionTree call) {
            return call.toString().replaceFirst("^java\\.(time|util|util\\.concurrent)\\.", "");
        }

        private void time(Tree tree, String call) {
            String instead = member instanceof MethodTree method
                    ? method.getParameters().stream()
                            .filter(each ->
                                    each.getType() != null && TIMES.contains(ParsedProgram.simpleName(each.getType())))
                            .findFirst()
                            .map(each -> "Use " + each.getName() + ", which the method gets.")
                            .orElse("")
                    : "";
            add(
                    tree,
                    call
                            + " reads the computer's clock, so no test can choose the time. "
                            + (instead.isEmpty()
                                    ? "Pass the time as a parameter, or an InstantSource to the" + " constructor."
                                    : instead));
        }

        private void random(Tree tree, String call) {
            add(
                    tree,
                    call
                            + " returns a different result on every run, so tests can't predict it. Pass the"
                            + " random source to the constructor.");
        }

        private void add(Tree tree, String advice) {
            findings.add(program.finding(type, tree, DesignPrinciple.INJECTED_INPUTS, advice));
        }
    }
}
