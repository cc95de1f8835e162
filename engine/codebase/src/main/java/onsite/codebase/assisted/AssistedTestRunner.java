package onsite.codebase.assisted;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import onsite.codebase.Codebase;
import onsite.codebase.ProgramCrash;
import onsite.codebase.assisted.TestRun.Result;
import onsite.codebase.assisted.TestRun.Source;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.text.HumanFormat;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.RunLimits;
import onsite.runner.run.RunLog.Ending;
import onsite.runner.run.StdioRun;

/// Runs tests on a candidate's files, with the exercise's own copies of the runner and the tests.
///
/// All tests share one process. If one kills it, that test fails, and a new process runs the rest. The runner tags its
/// lines with a random token, so printing `passed` achieves nothing. Tests do share their process with the program,
/// though, so malicious code can tamper with the runner's memory.
///
/// Every method throws an `IOException` if the program runner failed, or the language isn't installed.
public record AssistedTestRunner(AssistedExercise exercise, ExecutionSlot slot) {
    private static final RunLimits ALLOWANCE =
            new RunLimits(Duration.ofSeconds(12), Duration.ofSeconds(60), 768L << 20, 32L << 20, 48);
    private static final int SHOWN_CHARACTERS_MAX = 2_000;
    private static final int OWN_TESTS_MAX = 100;

    /// Skip the remaining tests after this many hang, because they probably would, too.
    private static final int HANGS_MAX = 3;

    private record Planned(Source source, String name) {}

    /// Runs the visible tests up to a stage, and the candidate's own.
    public TestRun visible(Map<String, String> files, int stage) throws IOException, InterruptedException {
        var plan = new Plan(files, stage);
        plan.addVisible(stage);
        plan.addOwn(files);
        return plan.run();
    }

    /// Runs the visible and hidden tests up to a stage.
    public TestRun all(Map<String, String> files, int stage) throws IOException, InterruptedException {
        var plan = new Plan(files, stage);
        plan.addVisible(stage);
        for (AssistedExercise.Stage each : exercise.about().stages().subList(0, stage)) {
            plan.add(Source.HIDDEN, each.hidden(), exercise.hidden());
        }
        return plan.run();
    }

    /// Runs a question's code. If the result has passed, its message is the answer.
    public Result answer(Map<String, String> files, AssistedExercise.Question question)
            throws IOException, InterruptedException {
        TestConventions dialect = exercise.dialect();
        var plan = new Plan(files, exercise.stages());
        plan.code.put(
                dialect.question(),
                dialect.asking(question.code().text(), exercise.fixtures().keySet()));
        plan.order.add(dialect.question());
        plan.tests.add(new Planned(Source.VISIBLE, "question"));
        TestRun run = plan.run();
        Result result = run.results().getFirst();
        return new Result(
                result.source(), result.name(), result.passed(), run.trouble().orElse(result.message()), "");
    }

    private final class Plan {
        private final SortedMap<String, String> code;
        private final List<String> order = new ArrayList<>();
        private final List<Planned> tests = new ArrayList<>();
        private final List<Result> results = new ArrayList<>();
        private boolean hasOwn;
        private int hangs;
        private Optional<String> trouble = Optional.empty();
        private List<CompilerMessage> messages = List.of();

        Plan(Map<String, String> files, int stage) {
            code = exercise.own(files);
            code.remove(exercise.dialect().ownTests());
            code.putAll(exercise.given(stage));
        }

        void addVisible(int stage) {
            for (AssistedExercise.Stage each : exercise.about().stages().subList(0, stage)) {
                add(Source.VISIBLE, each.tests(), exercise.tests());
            }
        }

        void add(Source source, String file, Map<String, String> from) {
            String text = from.getOrDefault(file, "");
            code.put(file, text);
            order.add(file);
            TestConventions.tests(text).forEach(name -> tests.add(new Planned(source, name)));
        }

        void addOwn(Map<String, String> files) {
            String file = exercise.dialect().ownTests();
            String text = files.getOrDefault(file, "");
            hasOwn = !text.isBlank();
            if (hasOwn) {
                code.put(file, text);
                order.add(file);
            }
        }

        TestRun run() throws IOException, InterruptedException {
            var codebase = new Codebase(exercise.about().language(), code);
            switch (slot.languages()
                    .of(codebase.language())
                    .build(codebase.sources(), Optional.of(exercise.dialect().entry()), ALLOWANCE.memoryBytes())) {
                case Compilation.Rejected<StdioProgram>(var found) -> {
                    messages = found;
                    CompilerMessage first = found.getFirst();
                    trouble = Optional.of("The program doesn't compile: %s:%s: %s"
                            .formatted(first.file(), first.line(), first.message()));
                }
                case Compilation.Done<StdioProgram>(StdioProgram program) -> {
                    try (program) {
                        boolean more = true;
                        while (more && trouble.isEmpty()) {
                            more = runRest(program, codebase);
                        }
                    }
                }
            }
            for (Planned test : tests.stream().skip(results.size()).toList()) {
                results.add(new Result(test.source(), test.name(), false, "didn't run", ""));
            }
            return new TestRun(results, trouble, messages);
        }

        /// Runs the remaining tests in a new process, and returns whether more may be left.
        private boolean runRest(StdioProgram program, Codebase codebase) throws IOException, InterruptedException {
            int skipped = results.size();
            String mark = UUID.randomUUID().toString();
            var arguments = new ArrayList<>(List.of(String.valueOf(skipped)));
            arguments.addAll(order);
            StdioRun run = slot.runner()
                    .run(
                            new LaunchSpec(program, arguments, List.of(), Optional.empty(), ALLOWANCE),
                            in -> in.write(mark.getBytes(StandardCharsets.UTF_8)));
            Optional<String> running = Optional.empty();
            String printed = "";
            String[] parts = run.output().text().split("\n" + mark + "\t", -1);
            for (String part : List.of(parts).subList(1, parts.length)) {
                int end = part.indexOf('\n');
                String[] fields = part.substring(0, Math.max(0, end)).split("\t", 3);
                if (fields.length < 3 || trouble.isPresent()) {
                    break;
                } else if (fields[0].equals("ended")) {
                    return false;
                } else if (fields[0].equals("started")) {
                    running = Optional.of(fields[1]);
                    printed = part.substring(end + 1);
                } else if (running.isPresent()) {
                    note(fields[1], fields[0].equals("passed"), fields[2], printed);
                    running = Optional.empty();
                }
            }
            Optional<ProgramCrash> crash = ProgramCrash.of(run, ALLOWANCE, codebase);
            String why = crash.map(ProgramCrash::message).orElse("The program exited.");
            if (running.isEmpty() && results.size() == skipped) {
                trouble = Optional.of(why);
                messages = crash.flatMap(ProgramCrash::place).stream().toList();
            } else if (running.isPresent() && (run.endedByItself() || results.size() == skipped)) {
                // Blame a test for an exceeded limit only if it had the process to itself.
                note(running.get(), false, why, printed);
                hangs += run.endedByItself() ? 0 : run.ending() == Ending.WALL ? HANGS_MAX : 1;
                if (hangs >= HANGS_MAX) {
                    trouble = Optional.of(why + " Onsite skipped the remaining tests.");
                }
            }
            return hasOwn || results.size() < tests.size();
        }

        private void note(String name, boolean passed, String message, String printed) {
            int index = results.size();
            boolean planned = index < tests.size();
            if (planned ? !tests.get(index).name().equals(name) : !hasOwn) {
                trouble = Optional.of("The test '" + shown(name) + "' isn't part of the exercise.");
            } else if (index >= tests.size() + OWN_TESTS_MAX) {
                trouble = Optional.of("Onsite runs at most " + OWN_TESTS_MAX + " of your tests.");
            } else {
                Source source = planned ? tests.get(index).source() : Source.OWN;
                results.add(new Result(
                        source,
                        shown(name),
                        passed,
                        shown(message),
                        source == Source.HIDDEN ? "" : shown(printed.stripTrailing())));
            }
        }
    }

    private static String shown(String text) {
        return HumanFormat.truncate(text, SHOWN_CHARACTERS_MAX);
    }
}
