package onsite.objects.review;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Flags money stored in `double` or `float`. Names identify money: `price` and `feePerHour` are, but `priceFactor`
/// isn't.
final class FloatingPointMoneyRule implements DesignReviewRule {
    private static final Pattern FLOATING = Pattern.compile("(?:.*[<, ])?(?:double|float|Double|Float)(?:\\[\\]|>)*");
    private static final Pattern WORDS = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|_");
    private static final Set<String> MONEY = Set.of(
            "price",
            "prices",
            "fee",
            "fees",
            "fare",
            "fares",
            "money",
            "cents",
            "dollars",
            "balance",
            "refund",
            "payment",
            "revenue",
            "surcharge");

    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        var findings = new ArrayList<DesignFlaw>();
        for (SourceType type : program.own()) {
            type.tree().getMembers().forEach(new Declarations(program, type, findings)::scan);
        }
        return findings;
    }

    static boolean isMoney(String name) {
        List<String> words = List.of(WORDS.split(name)).stream()
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
        int per = words.indexOf("per");
        return MONEY.contains(words.get(per > 0 ? per - 1 : words.size() - 1));
    }

    private static final class Declarations extends TreeScanner<@Nullable Void, @Nullable Void> {
        private final ParsedProgram program;
        private final SourceType type;
        private final List<DesignFlaw> findings;

        Declarations(ParsedProgram program, SourceType type, List<DesignFlaw> findings) {
            this.program = program;
            this.type = type;
            this.findings = findings;
        }

        void scan(Tree member) {
            scan(member, null);
        }

        @Override
        public @Nullable Void visitClass(ClassTree tree, @Nullable Void nothing) {
            return tree.getSimpleName().isEmpty() ? super.visitClass(tree, null) : null;
        }

        @Override
        public @Nullable Void visitMethod(MethodTree tree, @Nullable Void nothing) {
            check(tree, tree.getReturnType(), tree.getName() + "() returns");
            return String.valueOf(tree.getReturnType()).equals("String")
                    ? null // money for people, such as "$2.50"
                    : super.visitMethod(tree, null);
        }

        @Override
        public @Nullable Void visitVariable(VariableTree tree, @Nullable Void nothing) {
            check(tree, tree.getType(), tree.getName() + " is");
            return super.visitVariable(tree, null);
        }

        private void check(Tree tree, @Nullable Tree declared, String what) {
            String name = what.substring(0, what.indexOf(' ')).replace("()", "");
            if (declared != null && FLOATING.matcher(declared.toString()).matches() && isMoney(name)) {
                findings.add(program.finding(
                        type,
                        tree,
                        DesignPrinciple.EXACT_MONEY,
                        what
                                + " money in floating point, which can't store 0.10 exactly."
                                + " Count cents in a long."));
            }
        }
    }
}
