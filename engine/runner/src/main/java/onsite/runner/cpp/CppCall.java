package onsite.runner.cpp;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.Driver;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Answer;
import onsite.exercise.Signature.Method;
import onsite.exercise.Type;
import onsite.harness.NameMatcher;
import onsite.runner.cpp.CppOutline.Function;
import onsite.runner.language.SignatureTypeCollector;

/// Generates the file that includes a submission and calls it, by the names and with the types that it declares.
final class CppCall {
    static final String FILE = "onsite_call.cpp";

    /// An adapter comes after the solution, so it declares what the solution calls like this.
    private static final Pattern GIVEN_FUNCTION = Pattern.compile("(?m)^extern bool \\w+\\(int \\w+\\);");

    final StringBuilder code = new StringBuilder();

    /// What the submission has to change. Aliases can make them wrong, so they only explain a failed compilation.
    final List<String> changes = new ArrayList<>();

    private final CppOutline source;

    /// @param headers to include besides the prelude
    CppCall(Signature signature, Set<String> files, CppOutline source, Set<String> headers) {
        this.source = source;
        headers.forEach(header -> line("#include <%s>", header));
        line("using namespace std;");
        for (Type.Linked node : Type.Linked.values()) {
            boolean isAsked = SignatureTypeCollector.linked(signature).contains(node);
            Stream.of(node.toString(), isAsked ? node.knownAs() : node.toString())
                    .distinct()
                    .filter(name -> source.mentions(name) || (isAsked && name.equals(node.toString())))
                    .filter(name -> !source.classes.contains(name)
                            && !source.mentions("using\\s+" + name + "|typedef[^;]{0,200}\\s" + name + "(?=;)"))
                    .forEach(name -> line("ONSITE_%s(%s)", node, name));
        }
        GIVEN_FUNCTION.matcher(source.bare).results().forEach(given -> line("%s", given.group()));
        if (files.contains(Driver.GIVEN_FILE + ".hpp")) {
            line("#include \"%s.hpp\"", Driver.GIVEN_FILE);
        }
        line("#define main onsite_main");
        files.stream().filter(name -> name.endsWith(".cpp")).forEach(name -> line("#include \"%s\"", name));
        line("void onsite_test() {");
        switch (signature) {
            case Signature.Function function -> function(function.method(), function.answer());
            case Signature.ClassOf type -> type(type);
        }
        line("}");
    }

    private void function(Method method, Answer answer) {
        Function callee = callee(Optional.empty(), method);
        List<String> names = method.parameters().stream().map(Parameter::name).toList();
        Optional<String> shown = answer instanceof Answer.Copy(String name) ? Optional.of(name) : answer.argument();
        line(answer instanceof Answer.RoundTrip ? "if (onsite::isFirstHalf()) {" : "{");
        line(answer instanceof Answer.Copy ? "onsite::rememberGiven();" : "");
        String arguments = read("a", method.parameters(), callee, "1", "0", shown.isEmpty());
        if (answer instanceof Answer.NodeOf(String tree)) {
            IntStream.range(0, names.size())
                    .forEach(i -> line("a%1$s[0] = onsite::inTree(a%2$s[0], a%1$s[0]);", i, names.indexOf(tree)));
        }
        boolean isMethod = !callee.owner().isEmpty(); // a free function gets an unused target
        line("onsite::start(); auto onsite_target = new %s();", isMethod ? callee.owner() : "char");
        String call = (isMethod ? "onsite_target->" : "::") + callee.name() + arguments;
        line(
                answer instanceof Answer.Argument
                        ? "%s; onsite::stop();"
                        : "auto&& result = %s; onsite::stop(&result);",
                call);
        String result = write(method.result(), "result");
        String argument = shown.map(names::indexOf)
                .map(i -> write(method.parameters().get(i).type(), "a" + i + "[0]"))
                .orElse("");
        line(
                "%s delete onsite_target; }",
                switch (answer) {
                    case Answer.Returned _, Answer.NodeOf _ -> result;
                    case Answer.Argument _ -> argument;
                    case Answer.Copy _, Answer.Prefix _ -> "onsite::open();" + result + argument + "onsite::close();";
                    case Answer.RoundTrip _ -> "onsite::handOver(result);";
                });
        if (answer instanceof Answer.RoundTrip(Method back)) {
            line("else");
            function(back, new Answer.Returned());
        }
    }

    /// Method `m` has its arguments in `bm_0`, `bm_1` and so on, and `im` counts its calls.
    private void type(Signature.ClassOf type) {
        String name = Stream.concat(Stream.of(NameMatcher.ADAPTER, type.name()), type.knownAs().stream())
                .flatMap(wanted -> source.classes.stream().filter(each -> NameMatcher.alike(each, wanted)))
                .findFirst()
                .orElse(type.name());
        Function constructor = callee(Optional.of(name), new Method(name, type.constructor(), Type.Nothing.VOID));
        String arguments = read("a", type.constructor(), constructor, "1", "0", true);
        line("auto order = onsite::readInts(onsite::readCount());");
        var cases = new StringBuilder();
        for (int m = 0; m < type.methods().size(); m++) {
            Method method = type.methods().get(m);
            Function callee = callee(Optional.of(name), method);
            line("auto n%1$s = onsite::readCount(), i%1$s = 0;", m);
            String call = "target->" + callee.name()
                    + read("b" + m + "_", method.parameters(), callee, "n" + m, "i" + m, true);
            String written = method.result() == Type.Nothing.VOID
                    ? call + "; onsite::put(\"null\");"
                    : write(method.result(), call);
            cases.append("case %1$s: %2$s i%1$s++; break;\n".formatted(m, written));
        }
        line("onsite::open(); onsite::start(); auto target = new %s%s;", name, arguments);
        line("for (auto method : order) switch (method) {\n%s}", cases);
        line("onsite::stop(target); onsite::close(); delete target;");
        if (!source.classes.contains(name)) {
            changes.clear();
            changes.add("write a class " + name);
        }
    }

    /// Reads a column for each parameter, and returns the arguments of a call in parentheses.
    ///
    /// @param moves whether to move what is passed by value, so that the copy doesn't count as the submission's
    private String read(
            String prefix, List<Parameter> asked, Function callee, String count, String index, boolean moves) {
        var arguments = new ArrayList<String>();
        for (int i = 0; i < asked.size(); i++) {
            Type type = asked.get(i).type();
            Optional<String> declared = callee.type(i, type);
            line(
                    "auto %s%s = onsite::read<%s, %s>(%s);",
                    prefix, i, CppSignatures.wire(type), declared.orElse(CppSignatures.type(type)), count);
            boolean isMoved =
                    moves && declared.isPresent() && !callee.parameters().get(i).matches("[^&]*&[^&]*");
            arguments.add((isMoved ? "std::move(" : "(") + prefix + i + "[" + index + "])");
        }
        return "(" + String.join(", ", arguments) + ")";
    }

    private static String write(Type type, String value) {
        return "onsite::write<%s>(%s);".formatted(CppSignatures.wire(type), value);
    }

    /// Finds the function that fits best, and notes what's wrong with it.
    ///
    /// @param owner its class; empty for any or none
    private Function callee(Optional<String> owner, Method asked) {
        List<String> names = Stream.concat(
                        Stream.of(asked.name(), CppSignatures.name(asked.name())), asked.knownAs().stream())
                .toList();
        Optional<Function> found = names.stream()
                .flatMap(name -> source.functions.stream().filter(each -> NameMatcher.alike(each.name(), name)))
                .filter(each -> owner.map(each.owner()::equals).orElse(true))
                .min(Comparator.comparing((Function each) -> !each.owner().equals(NameMatcher.ADAPTER))
                        .thenComparing(each -> !each.takes(asked.parameters().size()))
                        .thenComparing(each -> !each.isPublic())
                        .thenComparing(each -> !each.owner().equals("Solution"))
                        .thenComparing(each -> !each.fits(asked.parameters(), asked.result()))
                        .thenComparing(each -> !names.contains(each.name())));
        boolean isConstructor = owner.equals(Optional.of(asked.name()));
        String head =
                isConstructor ? asked.name() + CppSignatures.parameters(asked.parameters()) : CppSignatures.head(asked);
        if (found.isEmpty() && !(isConstructor && asked.parameters().isEmpty())) {
            changes.add("add " + head);
        }
        found.filter(each -> !each.fits(asked.parameters(), asked.result()))
                .ifPresent(each -> changes.add("change " + each + " to " + head));
        found.filter(each -> !each.isPublic()).ifPresent(each -> changes.add("write public: above " + each.name()));
        return found.orElse(new Function("Solution", "", CppSignatures.name(asked.name()), List.of(), true));
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void line(String format, Object... arguments) {
        code.append(format.formatted(arguments)).append('\n');
    }
}
