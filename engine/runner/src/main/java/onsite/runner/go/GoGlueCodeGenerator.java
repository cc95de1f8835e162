package onsite.runner.go;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.exercise.text.HumanFormat;
import onsite.runner.go.GoDeclarationParser.Function;
import onsite.runner.language.Jars;
import onsite.runner.language.SignatureTypeCollector;
import onsite.runner.language.SnakeCase;

/// Generates the Go code between the harness and a submission: it decodes arguments, calls the
/// submission, and encodes the result.
///
/// It is compiled into the candidate's own package (see [GoMainPackageRewriter]), so that it can call
/// lower-case functions. Its names are ones that nobody chooses by accident.
final class GoGlueCodeGenerator {
    private static final String HARNESS = GoTypeMapping.HARNESS;
    private static final String TEST = "func(t *" + HARNESS + ".Test) {";

    private final GoEntryPointFinder callees;
    private final StringBuilder out = new StringBuilder();

    private GoGlueCodeGenerator(GoDeclarationParser declared) {
        this.callees = new GoEntryPointFinder(declared);
    }

    /// The files to compile together with the submission, by name.
    ///
    /// @param declared by the submission: the bridge follows its names and types, and adds only the
    ///   node types that it lacks
    static SortedMap<String, String> files(Signature signature, GoDeclarationParser declared) {
        var files = new TreeMap<String, String>();
        String head = "package main\n\nimport " + HARNESS + " \"onsite/harness\"\n";
        var bridge = new GoGlueCodeGenerator(declared);
        bridge.out.append(head);
        if (signature instanceof Signature.Function(var _, Signature.Answer.RoundTrip(var back)) && !isRaw(back)) {
            bridge.line("import onsiteJson \"encoding/json\"");
        }
        for (Type.Linked node : Type.Linked.values()) {
            String name = SnakeCase.of(node.toString());
            boolean isAsked = SignatureTypeCollector.linked(signature).contains(node);
            if ((isAsked || declared.mentions(node.toString())) && !declared.names(node.toString())) {
                files.put("onsite_" + name + ".go", "package main\n" + declaration(node, declared));
            }
            if (isAsked) {
                bridge.fields(node);
            }
        }
        bridge.line("func OnsiteMain() {");
        switch (signature) {
            case Signature.Function(var method, Signature.Answer.RoundTrip(var back)) -> {
                bridge.line(HARNESS + ".ServeRoundTrip(" + TEST);
                bridge.first(method, back);
                bridge.line("}, " + TEST);
                bridge.second(back);
            }
            case Signature.Function function -> {
                bridge.line(HARNESS + ".Serve(" + TEST);
                bridge.function(function);
            }
            case Signature.ClassOf type -> {
                bridge.line(HARNESS + ".Serve(" + TEST);
                bridge.classDriver(type);
            }
        }
        bridge.line("})\n}\n\nfunc main() { OnsiteMain() }");
        files.put("onsite_bridge.go", bridge.out.toString());
        return files;
    }

    private void line(String code) {
        out.append(code).append('\n');
    }

    /// Emits the accessors that tell the harness where a node keeps its value and its links.
    private void fields(Type.Linked node) {
        String link = "func(n *NODE) **NODE { return &n.%s }";
        String links = switch (node) {
            case LIST_NODE -> link.formatted("Next");
            case TREE_NODE -> link.formatted("Left") + ", " + link.formatted("Right");
            case RANDOM_NODE -> link.formatted("Next") + ", " + link.formatted("Random");
            case GRAPH_NODE -> "";
        };
        line("""
                var onsiteNODE = &%s.Nodes[NODE]{
                    Kind: "NODE",
                    Value: func(n *NODE) *int { return &n.Val },
                    Links: []func(*NODE) **NODE{%s},
                    Neighbors: %s,
                }
                """.formatted(HARNESS, links, links.isEmpty() ? "func(n *NODE) *[]*NODE { return &n.Neighbors }" : "nil")
                .replace("NODE", node.toString()));
    }

    /// Declares the node type under our name, and under its well-known name if the submission uses that.
    private static String declaration(Type.Linked node, GoDeclarationParser declared) {
        String ours = Jars.resource("/onsite/runner/go/" + SnakeCase.of(node.toString()) + ".go.txt");
        String usual = node.knownAs();
        if (usual.equals(node.toString()) || !declared.mentions(usual)) {
            return ours;
        }
        return declared.names(usual) && !declared.mentions(node.toString())
                ? "\ntype " + node + " = " + usual + "\n"
                : ours + (declared.names(usual) ? "" : "\ntype " + usual + " = " + node + "\n");
    }

    /// The type that the submission declares for a parameter.
    private static String declared(Optional<Function> callee, List<Parameter> asked, int i) {
        return callee.filter(found -> found.parameters().size() == asked.size())
                .map(found -> found.parameters().get(i))
                .orElse("");
    }

    private static String returned(Optional<Function> callee, Type asked) {
        return callee.map(found -> String.join(", ", found.results()))
                .filter(result -> GoTypeMapping.fits(asked, result))
                .orElse(GoTypeMapping.name(asked));
    }

    /// Reads a column for each parameter, into variables that are named by a prefix and a position.
    ///
    /// @param count Go code for the number of calls
    private void read(String prefix, List<Parameter> parameters, Optional<Function> callee, String count) {
        for (int i = 0; i < parameters.size(); i++) {
            String reader = GoTypeMapping.reader(parameters.get(i).type(), declared(callee, parameters, i));
            line(prefix + i + " := " + reader + "(t.In, " + count + ")");
        }
    }

    private void timed(Signature.Method method, String arguments) {
        line("t.Start()");
        line((method.result() == Type.Nothing.VOID ? "" : "result := ") + call(method, arguments));
        line("t.Stop()");
    }

    /// Emits the first half of a round trip, which passes on the first method's result.
    private void first(Signature.Method method, Signature.Method back) {
        read("a", method.parameters(), callees.function(method), "1");
        timed(method, arguments("a", method.parameters().size(), "0"));
        line(
                isRaw(back)
                        ? "t.Out = []byte(string(result))"
                        : "if out, err := onsiteJson.Marshal(result); err == nil { t.Out = out } else { panic(err) }");
    }

    private void second(Signature.Method back) {
        Optional<Function> callee = callees.function(back);
        String declared = declared(callee, back.parameters(), 0);
        String type = declared.isEmpty()
                ? GoTypeMapping.name(back.parameters().getFirst().type())
                : declared;
        if (isRaw(back)) {
            line("a0 := " + type + "(t.In.Rest())");
        } else {
            line("var a0 " + type);
            line("if err := onsiteJson.Unmarshal([]byte(t.In.Rest()), &a0); err != nil { panic(err) }");
        }
        timed(back, "a0");
        writeResult(back);
    }

    /// A string in Go may hold any bytes, which JSON can't carry.
    private static boolean isRaw(Signature.Method back) {
        return back.parameters().getFirst().type() == Type.Scalar.STRING;
    }

    private void function(Signature.Function function) {
        Signature.Method method = function.method();
        if (function.answer() instanceof Signature.Answer.Copy) {
            line("onsite" + function.answerType() + ".RememberGiven()");
        }
        read("a", method.parameters(), callees.function(method), "1");
        if (function.answer() instanceof Signature.Answer.NodeOf(String tree)) {
            for (int i = 0; i < method.parameters().size(); i++) {
                line("a%1$s[0] = onsiteTreeNode.InTree(a%2$s[0], a%1$s[0])".formatted(i, function.position(tree)));
            }
        }
        timed(method, arguments("a", method.parameters().size(), "0"));
        switch (function.answer()) {
            case Signature.Answer.Returned _, Signature.Answer.NodeOf _ -> writeResult(method);
            case Signature.Answer.RoundTrip _ ->
                throw new IllegalArgumentException("two processes answer a round trip");
            case Signature.Answer.Copy(String name) -> writeBoth(function, name);
            case Signature.Answer.Prefix(String name) -> writeBoth(function, name);
            case Signature.Answer.Argument(String name) -> {
                line(method.result() == Type.Nothing.VOID ? "" : "_ = result");
                writeArgument(function, name);
            }
        }
    }

    private void writeBoth(Signature.Function function, String argument) {
        write('[');
        writeResult(function.method());
        write(',');
        writeArgument(function, argument);
        write(']');
    }

    private void writeResult(Signature.Method method) {
        write(method.result(), returned(callees.function(method), method.result()), "result");
    }

    private void writeArgument(Signature.Function function, String name) {
        int position = function.position(name);
        List<Parameter> parameters = function.method().parameters();
        write(
                parameters.get(position).type(),
                declared(callees.function(function.method()), parameters, position),
                "a" + position + "[0]");
    }

    /// A call of a function, or of a method on a new value of its type.
    private String call(Signature.Method asked, String arguments) {
        Optional<Function> callee = callees.function(asked);
        String receiver = callee.map(Function::receiver)
                .filter(type -> !type.isEmpty())
                .map(type -> "new(" + type + ").")
                .orElse("");
        return receiver + callee.map(Function::name).orElse(asked.name()) + "(" + arguments + ")";
    }

    private void write(Type type, String declared, String value) {
        line("t.Out = " + GoTypeMapping.writer(type, declared) + "(t.Out, " + value + ")");
    }

    private void write(char punctuation) {
        line("t.Out = append(t.Out, '" + punctuation + "')");
    }

    /// Emits the driver for a class problem. Method `m` has its arguments in `bm_0`, `bm_1` and so on, and its
    /// results in `rm`. `im` counts its calls. Only the calls are timed.
    private void classDriver(Signature.ClassOf type) {
        String name = callees.type(type).orElse(type.name());
        Optional<Function> constructor =
                callees.constructor(name, type.constructor().size());
        List<Signature.Method> methods = type.methods();
        read("a", type.constructor(), constructor, "1");
        line("order := " + HARNESS + ".ReadInt(t.In, t.In.Count())");
        for (int m = 0; m < methods.size(); m++) {
            Signature.Method method = methods.get(m);
            Optional<Function> callee = callees.method(name, method);
            line("n" + m + ", i" + m + " := t.In.Count(), 0; _, _ = n" + m + ", i" + m);
            read("b" + m + "_", method.parameters(), callee, "n" + m);
            if (method.result() != Type.Nothing.VOID) {
                String kept = isKept(method) ? returned(callee, method.result()) : "[]byte";
                line("r%1$s := make([]%2$s, n%1$s)".formatted(m, kept));
            }
        }
        boolean isValue = constructor
                .filter(found -> found.results().equals(List.of(name)))
                .isPresent();
        String made = constructor.map(Function::name).orElse("New" + name)
                + "("
                + arguments("a", type.constructor().size(), "0")
                + ")";
        line("var target *" + name);
        line("t.Start()");
        line(isValue ? "made := " + made + "; target = &made" : "target = " + made);
        line("for _, method := range order {\nswitch method {");
        for (int m = 0; m < methods.size(); m++) {
            line("case " + m + ":");
            callMethod(m, methods.get(m), callees.method(name, methods.get(m)));
            line("i" + m + "++");
        }
        line("}\n}\nt.Stop()");
        writeResults(name, methods);
    }

    /// Numbers and strings are written when all calls are done. A list may belong to the
    /// submission, and later calls may change it, so it's written when it's returned.
    private static boolean isKept(Signature.Method method) {
        return method.result() instanceof Type.Scalar;
    }

    private void callMethod(int m, Signature.Method method, Optional<Function> callee) {
        String call = "target.%s(%s)"
                .formatted(
                        callee.map(Function::name).orElse(HumanFormat.capitalize(method.name())),
                        arguments("b" + m + "_", method.parameters().size(), "i" + m));
        if (method.result() == Type.Nothing.VOID) {
            line(call);
        } else if (isKept(method)) {
            line("r%1$s[i%1$s] = %2$s".formatted(m, call));
        } else {
            line("result := " + call);
            line("r%1$s[i%1$s] = t.Written(func(o []byte) []byte { return %2$s(o, result) })"
                    .formatted(m, GoTypeMapping.writer(method.result(), returned(callee, method.result()))));
        }
    }

    private void writeResults(String name, List<Signature.Method> methods) {
        write('[');
        line("for call, method := range order {\nif call > 0 {");
        write(',');
        line("}\nswitch method {");
        for (int m = 0; m < methods.size(); m++) {
            Signature.Method method = methods.get(m);
            line("case " + m + ":");
            if (method.result() == Type.Nothing.VOID) {
                line("t.Out = append(t.Out, \"null\"...)");
                continue;
            }
            if (isKept(method)) {
                write(method.result(), returned(callees.method(name, method), method.result()), "r" + m + "[0]");
            } else {
                line("t.Out = append(t.Out, r" + m + "[0]...)");
            }
            line("r%1$s = r%1$s[1:]".formatted(m));
        }
        line("}\n}");
        write(']');
    }

    /// Such as `a0[i], a1[i]`.
    private static String arguments(String prefix, int count, String index) {
        return IntStream.range(0, count)
                .mapToObj(i -> prefix + i + "[" + index + "]")
                .collect(Collectors.joining(", "));
    }
}
