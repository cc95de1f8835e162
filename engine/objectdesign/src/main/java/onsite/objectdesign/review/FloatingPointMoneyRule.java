package onsite.objectdesign.review;

import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
        for (DeclaredType type : program.own()) {
            for (Tree member : type.tree().getMembers()) {
                for (Tree node : SyntaxTrees.nodes(member, FloatingPointMoneyRule::isExempt)) {
                    declaration(node)
                            .map(
                                    what -> what
                                            + " money in floating point, which can't store 0.10 exactly. Count cents in a long.")
                            .ifPresent(advice ->
                                    findings.add(program.finding(type, node, DesignPrinciple.EXACT_MONEY, advice)));
                }
            }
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

    /// A method that returns a string may format money for people, such as "$2.50".
    private static boolean isExempt(Tree node) {
        return SyntaxTrees.isNamedType(node)
                || (node instanceof MethodTree method
                        && String.valueOf(method.getReturnType()).equals("String"));
    }

    /// Such as `price is`, if the node declares money in floating point.
    private static Optional<String> declaration(Tree node) {
        return switch (node) {
            case MethodTree method
            when isFloating(method.getReturnType()) && isMoney(method.getName().toString()) ->
                Optional.of(method.getName() + "() returns");
            case VariableTree variable
            when isFloating(variable.getType()) && isMoney(variable.getName().toString()) ->
                Optional.of(variable.getName() + " is");
            default -> Optional.empty();
        };
    }

    private static boolean isFloating(@Nullable Tree type) {
        return type != null && FLOATING.matcher(type.toString()).matches();
    }
}
