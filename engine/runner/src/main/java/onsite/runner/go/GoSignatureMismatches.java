package onsite.runner.go;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import onsite.exercise.Judgement;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.exercise.text.HumanFormat;
import onsite.runner.go.GoDeclarationParser.Function;

/// Lists what has to change in Go source to match a signature, in the candidate's terms instead of
/// the bridge's. Used only if the compiler rejects the source.
public final class GoSignatureMismatches {
    private final GoDeclarationParser declared;
    private final GoEntryPointFinder callees;
    private final List<Function> used = new ArrayList<>();
    private final List<String> changes = new ArrayList<>();

    private GoSignatureMismatches(GoDeclarationParser declared) {
        this.declared = declared;
        this.callees = new GoEntryPointFinder(declared);
    }

    /// @return a sentence with every required change; empty if nothing seems to be missing
    public static Optional<String> of(Signature signature, GoDeclarationParser declared) {
        var misfits = new GoSignatureMismatches(declared);
        switch (signature) {
            case Signature.Function function -> {
                for (Signature.Method method : function.methods()) {
                    misfits.callees.function(method).ifPresent(misfits.used::add);
                }
                function.methods().forEach(misfits::function);
            }
            case Signature.ClassOf type -> misfits.type(type);
        }
        return misfits.changes.isEmpty()
                ? Optional.empty()
                : Optional.of(Judgement.SIGNATURE_MISMATCH + String.join("; ", misfits.changes));
    }

    private void function(Signature.Method asked) {
        compare(
                callees.function(asked),
                "",
                asked.name(),
                asked.parameters(),
                result(asked.result()),
                "func " + asked.name() + GoStarterCode.shape(asked));
    }

    private void type(Signature.ClassOf original) {
        Optional<String> accepted = callees.type(original);
        Signature.ClassOf asked =
                new Signature.ClassOf(accepted.orElse(original.name()), original.constructor(), original.methods());
        String type = accepted.or(this::onlyTypeWithMethods).orElse(asked.name());
        asked.methods().forEach(method -> callees.method(type, method).ifPresent(used::add));
        if (accepted.isEmpty()) {
            changes.add(
                    type.equals(asked.name())
                            ? "add type " + type + " struct"
                            : "rename type " + type + " to " + asked.name());
        }
        compare(
                callees.constructor(asked.name(), asked.constructor().size()),
                "",
                "New" + asked.name(),
                asked.constructor(),
                returned -> returned.equals(type) || returned.equals("*" + type),
                GoStarterCode.constructor(asked));
        for (Signature.Method method : asked.methods()) {
            compare(
                    callees.method(type, method),
                    type,
                    HumanFormat.capitalize(method.name()),
                    method.parameters(),
                    result(method.result()),
                    GoStarterCode.head(asked, method));
        }
    }

    private Optional<String> onlyTypeWithMethods() {
        List<String> types = declared.functions().stream()
                .map(Function::receiver)
                .filter(receiver -> !receiver.isEmpty())
                .distinct()
                .toList();
        return types.size() == 1 ? Optional.of(types.getFirst()) : Optional.empty();
    }

    /// If the signature returns nothing, any result is fine.
    private static Predicate<String> result(Type asked) {
        return returned -> asked == Type.Nothing.VOID || GoTypeMapping.fits(asked, returned);
    }

    private void compare(
            Optional<Function> found,
            String receiver,
            String name,
            List<Parameter> asked,
            Predicate<String> result,
            String line) {
        if (found.isPresent()) {
            if (!fits(found.get(), asked, result)) {
                changes.add("change " + written(found.get()) + " to " + line);
            }
            return;
        }
        List<Function> others = declared.functions().stream()
                .filter(each -> each.receiver().equals(receiver))
                .filter(each -> !each.name().equals("main") && !each.name().equals("init"))
                .filter(each -> !used.contains(each))
                .toList();
        if (others.size() != 1) {
            changes.add("add " + line);
            return;
        }
        used.add(others.getFirst());
        changes.add(
                fits(others.getFirst(), asked, result)
                        ? "rename " + others.getFirst().name() + " to " + name
                        : "change " + written(others.getFirst()) + " to " + line);
    }

    private static boolean fits(Function there, List<Parameter> asked, Predicate<String> result) {
        boolean fits = there.parameters().size() == asked.size();
        for (int i = 0; fits && i < asked.size(); i++) {
            fits = GoTypeMapping.fits(asked.get(i).type(), there.parameters().get(i));
        }
        return fits && result.test(String.join(", ", there.results()));
    }

    private static String written(Function function) {
        String results = String.join(", ", function.results());
        String returned = (function.results().size() > 1 ? " (" + results + ")" : " " + results).stripTrailing();
        return "func " + function.name() + "(" + String.join(", ", function.parameters()) + ")" + returned;
    }
}
