package onsite.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import onsite.exercise.AnswerCheckerType;
import onsite.exercise.Language;
import onsite.exercise.Parameter;
import onsite.exercise.Problem;
import onsite.exercise.ShownCall;
import onsite.exercise.Signature;
import onsite.runner.language.SnakeCase;

/// The program that go-judge runs around a solution. It reads all tests from standard input, and prints each answer
/// as a line of JSON. The templates are in the resource folder `drivers`.
final class PeerDriver {
    /// The function that reads each type, in every template.
    private static final Map<String, String> READERS = Map.of(
            "int", "readInt",
            "long", "readLong",
            "string", "readString",
            "int[]", "readInts",
            "int[][]", "readIntGrid");

    /// For strings that a solution gets as arrays of characters.
    private static final Map<String, String> CHARACTER_READERS =
            Map.of("string", "readChars", "string[]", "readCharGrid");

    private static final Set<String> RESULTS = Set.of("int", "long", "boolean", "int[]", "list<int>");

    private final ObjectMapper json = new ObjectMapper();
    private final String function;
    private final List<String> reads = new ArrayList<>();

    /// @throws IOException if the templates can't handle the problem
    PeerDriver(Problem problem) throws IOException {
        if (!(problem.signature() instanceof Signature.Function(Signature.Method method, Signature.Answer.Returned _))
                || !(problem.checker() instanceof AnswerCheckerType.Exact)
                || !RESULTS.contains(method.result().toString())) {
            throw new IOException("go-judge's drivers can't check the answers of " + problem.slug());
        }
        function = method.name();
        Set<String> characters = method.shownAs().map(ShownCall::characters).orElse(Set.of());
        for (Parameter parameter : method.parameters()) {
            Map<String, String> readers = characters.contains(parameter.name()) ? CHARACTER_READERS : READERS;
            String reader = readers.get(parameter.type().toString());
            if (reader == null) {
                throw new IOException("go-judge's drivers can't read " + parameter + " in " + problem.slug());
            }
            reads.add(reader + "()");
        }
    }

    /// The driver and the solution, by file name.
    Map<String, String> files(Language language, String solution) throws IOException {
        String name = language.fileName();
        return switch (language) {
            case JAVA -> Map.of(name, solution, "Main.java", filled("java", function));
            case PYTHON -> Map.of(name, solution, "main.py", filled("python", SnakeCase.of(function)));
            case GO ->
                Map.of(name, solution.replace("package solution", "package main"), "main.go", filled("go", function));
            case CPP -> Map.of(name, solution, "main.cpp", filled("cpp", function));
            case JAVASCRIPT, TYPESCRIPT -> Map.of(name, solution, "main.cjs", filled("node", function));
            case SQL -> throw new IllegalArgumentException("SQL has no driver");
        };
    }

    /// A shell command that compiles and runs [#files].
    ///
    /// @param toolchain the JDK, Go's root folder, or the other languages' program
    static String command(Language language, String toolchain) {
        String command = switch (language) {
            case JAVA -> "'$T/bin/javac' Main.java Solution.java && exec '$T/bin/java' Main";
            case PYTHON -> "exec '$T' -E -S -B main.py";
            case GO -> "'$T/bin/go' build -o main main.go solution.go && exec ./main";
            case CPP -> "'$T' -std=gnu++20 -O1 -w -o main main.cpp && exec ./main";
            case JAVASCRIPT, TYPESCRIPT -> "exec '$T' main.cjs " + language.fileName();
            case SQL -> throw new IllegalArgumentException("SQL has no driver");
        };
        return command.replace("$T", toolchain);
    }

    private String filled(String template, String name) throws IOException {
        // C++ evaluates arguments in any order, so it reads them into variables first.
        var declarations = new StringBuilder();
        var variables = new ArrayList<String>();
        for (String read : reads) {
            String variable = "argument" + variables.size();
            declarations.append("auto %s = %s; ".formatted(variable, read));
            variables.add(variable);
        }
        try (InputStream text = PeerDriver.class.getResourceAsStream("drivers/" + template + ".txt")) {
            return new String(Objects.requireNonNull(text).readAllBytes(), UTF_8)
                    .replace("$FUNCTION", name)
                    .replace("$ARGUMENTS", String.join(", ", reads))
                    .replace("$DECLARATIONS", declarations)
                    .replace("$NAMES", String.join(", ", variables));
        }
    }

    /// Standard input in the form that the language reads fastest. Python and Node get a line of JSON for each test.
    /// The others get numbers that each end with a space, and the length before each array or string.
    ///
    /// @param tests the arguments of each test, as a JSON array
    String input(Language language, List<String> tests) throws IOException {
        if (language == Language.PYTHON || language == Language.JAVASCRIPT || language == Language.TYPESCRIPT) {
            return String.join("\n", tests) + "\n";
        }
        var input = new StringBuilder();
        for (String test : tests) {
            json.readTree(test).forEach(argument -> append(input, argument));
        }
        return input.toString();
    }

    private static void append(StringBuilder input, JsonNode value) {
        if (value.isArray()) {
            input.append(value.size()).append(' ');
            value.forEach(element -> append(input, element));
        } else if (value.isTextual()) {
            input.append(value.asText().getBytes(UTF_8).length).append(' ').append(value.asText());
        } else {
            input.append(value.asLong()).append(' ');
        }
    }
}
