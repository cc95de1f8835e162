package onsite.concurrency;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Generates the Java class that creates a kata's objects and lists each thread's calls. Compiling it with a submission
/// also checks that the submission has the right methods.
final class TestProgramGenerator {
    static final String CLASS = "OnsitePrograms";
    static final String FILE = CLASS + ".java";

    private static final String BEGINNING = """
            import java.util.*;
            import java.util.concurrent.*;
            import java.util.concurrent.atomic.*;
            import java.util.function.*;

            final class OnsitePrograms {
                public static void main(String[] arguments) {}

                interface Action {
                    void run() throws Exception;
                }

                static Map.Entry<String, Callable<Object>> call(String text, Callable<Object> code) {
                    return Map.entry(text, code);
                }

                static Map.Entry<String, Callable<Object>> call(String text, Action code) {
                    return Map.entry(text, () -> {
                        code.run();
                        return void.class;
                    });
                }

                static void print(String word) {}

                static void interrupt(String thread) {}

                static void pause(long millis) {}

                static void mustForget(Object holder, Object value) {}

                interface Round {
                    void run(int i) throws Exception;
                }

                static void repeat(int times, Round round) throws Exception {
                    for (int i = 0; i < times; i++) {
                        nextRound();
                        round.run(i);
                    }
                }

                static void nextRound() {}
            """;

    private TestProgramGenerator() {}

    /// Generates the source. Programs with the same setup share their calls, because each lambda takes time to
    /// compile, instrument and link.
    static String of(List<Kata.Program> programs) {
        var source = new StringBuilder(BEGINNING);
        var setups = new ArrayList<String>();
        var calls = new ArrayList<List<String>>();
        for (int i = 0; i < programs.size(); i++) {
            Kata.Program program = programs.get(i);
            if (indexAdding(setups, program.create()) == calls.size()) {
                calls.add(new ArrayList<>());
            }
            int setup = setups.indexOf(program.create());
            source.append(program(i, setup, threads(program, calls.get(setup))));
        }
        for (int i = 0; i < setups.size(); i++) {
            String all = calls.get(i).stream()
                    .map(call -> "call(" + literal(call) + ", () -> " + call + ")")
                    .collect(Collectors.joining(",\n"));
            source.append(setup(i, setups.get(i), all));
        }
        return source.append("}\n").toString();
    }

    private static String setup(int number, String create, String calls) {
        return """
        static List<Map.Entry<String, Callable<Object>>> setup%d() throws Exception {
        %s;
        return List.of(%s);
        }
        """.formatted(number, create, calls);
    }

    private static String program(int number, int setup, String threads) {
        return """
        static Map<String, List<Map.Entry<String, Callable<Object>>>> program%d() throws Exception {
        var calls = setup%d();
        var threads = new LinkedHashMap<String, List<Map.Entry<String, Callable<Object>>>>();
        %sreturn threads;
        }
        """.formatted(number, setup, threads);
    }

    /// @param known the calls already generated for this setup; new ones are added
    private static String threads(Kata.Program program, List<String> known) {
        var source = new StringBuilder();
        program.inOrder().forEach((name, calls) -> {
            String picked = calls.stream()
                    .map(call -> "calls.get(" + indexAdding(known, call) + ")")
                    .collect(Collectors.joining(", "));
            source.append("threads.put(" + literal(name) + ", List.of(" + picked + "));\n");
        });
        return source.toString();
    }

    private static int indexAdding(List<String> all, String one) {
        if (!all.contains(one)) {
            all.add(one);
        }
        return all.indexOf(one);
    }

    private static String literal(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /// Splits a thread's calls at top-level semicolons.
    static List<String> calls(String text) {
        var calls = new ArrayList<String>();
        int depth = 0;
        boolean quoted = false;
        var call = new StringBuilder();
        for (char c : (text.strip() + ";").toCharArray()) {
            if (c == '"') {
                quoted = !quoted;
            } else if (!quoted && (c == '(' || c == '{')) {
                depth++;
            } else if (!quoted && (c == ')' || c == '}')) {
                depth--;
            }
            if (c == ';' && depth == 0 && !quoted) {
                if (!call.toString().isBlank()) {
                    calls.add(call.toString().strip());
                }
                call.setLength(0);
            } else {
                call.append(c);
            }
        }
        return calls;
    }
}
