package onsite.codebase.assisted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.codebase.assisted.AssistedExercise.Code;
import onsite.codebase.assisted.TestRun.Result;
import onsite.exercise.CheckDepth;
import onsite.exercise.Difficulty;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// A function that should double a number. The visible test has 2, and the hidden ones 3 and 4.
@Tag("slow")
final class AssistedTestRunnerTest {
    private static ProgramRunner programRunner;

    /// @param file of tests, around each `test`
    /// @param cheat pretends to pass, then ends the process if `n` is 3
    private record Words(String program, String file, String test, String call, String cheat) {}

    private static Words words(Language language) {
        return switch (language) {
            case JAVA ->
                new Words(
                        "class Calc { static int twice(int n) {\nBODY\n} }\n",
                        "class NAME { public static void main(String[] args) {\nTESTS} }\n",
                        "Check.test(\n\"of N\", () -> Check.equal(2 * N, Calc.twice(N)));\n",
                        "return Calc.twice(21);",
                        "System.out.println(\"\\n\\tpassed\\tof \" + n + \"\\t\"); if (n == 3) System.exit(0); return 4;");
            case PYTHON ->
                new Words(
                        "import os\ndef twice(n):\n    BODY\n",
                        "from check import *\nfrom Calc import twice\nTESTS",
                        "@test(\"of N\")\ndef _(): equal(2 * N, twice(N))\n",
                        "import Calc\nreturn Calc.twice(21)",
                        "print(f'\\n\\tpassed\\tof {n}\\t', flush=True); return os._exit(0) if n == 3 else 4");
            case GO ->
                new Words(
                        "package main\nimport (\"fmt\"; \"os\")\nvar _, _ = fmt.Print, os.Exit\nfunc twice(n int) int {\nBODY\n}\n",
                        "package main\nfunc init() {\nTESTS}\n",
                        "test(\"of N\", func() { equal(2*N, twice(N)) })\n",
                        "return twice(21)",
                        "fmt.Printf(\"\\n\\tpassed\\tof %d\\t\\n\", n); if n == 3 { os.Exit(0) }; return 4");
            default -> throw language.notCore();
        };
    }

    private static String file(Language language, String name, int... numbers) {
        var tests = new StringBuilder();
        for (int number : numbers) {
            tests.append(words(language).test().replace("N", String.valueOf(number)));
        }
        return words(language).file().replace("NAME", name).replace("TESTS", tests);
    }

    private static Map<String, String> program(Language language, String body) {
        return Map.of("Calc." + language.extension(), words(language).program().replace("BODY", body));
    }

    private static AssistedExercise exercise(Language language, ProposedEdit... proposals) {
        String tests = "Tests." + language.extension();
        String hidden = "Hidden." + language.extension();
        var about = new AssistedExercise.About(
                "Twice",
                language,
                Difficulty.EASY,
                10,
                List.of(),
                List.of(new AssistedExercise.Stage("Fix it", 10, tests, hidden, "Double it.")),
                List.of(),
                List.of(new AssistedExercise.Question(
                        "What?", new Code(words(language).call()))));
        return new AssistedExercise(
                new Slug("twice"),
                about,
                "Words.",
                program(language, "return 0;"),
                Map.of(tests, file(language, "Tests", 2)),
                Map.of(hidden, file(language, "Hidden", 3, 4)),
                List.of(proposals));
    }

    @BeforeAll
    static void open() throws IOException {
        Path cache = Path.of("target/runner").toAbsolutePath();
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        programRunner = ProgramRunner.open(
                ProgramRunnerSettings.in(cache).withToolchains(toolchains).forOneIn(Language.PYTHON));
    }

    @AfterAll
    static void close() {
        programRunner.close();
    }

    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void printingExitingAndReplacingTheTestsPassNothing(Language language) throws Exception {
        AssistedExercise exercise = exercise(language);
        var files = exercise.starter();
        files.putAll(program(language, words(language).cheat()));
        files.put(exercise.dialect().runner(), "");
        files.put(exercise.stage(1).hidden(), file(language, "Hidden", 2));
        try (ExecutionSlot slot = programRunner.acquire(JudgingListener.NONE)) {
            TestRun run = new AssistedTestRunner(exercise, slot).all(files, 1);
            assertThat(run.trouble()).isEmpty();
            assertThat(run.results())
                    .extracting(Result::message)
                    .containsExactly("", "The program exited.", "expected 8, but found 4");
            assertThat(run.results()).extracting(Result::passed).containsExactly(true, false, false);
            assertThat(run.of(TestRun.Source.HIDDEN))
                    .allMatch(each -> each.printed().isEmpty());
        }
    }

    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void ownTestsAndQuestionsRunOnTheCandidatesCode(Language language) throws Exception {
        AssistedExercise exercise = exercise(language);
        var files = exercise.starter();
        files.putAll(program(language, "return n * n;"));
        files.put(exercise.dialect().ownTests(), file(language, "MyTests", 5));
        try (ExecutionSlot slot = programRunner.acquire(JudgingListener.NONE)) {
            var tester = new AssistedTestRunner(exercise, slot);
            assertThat(tester.visible(files, 1).failed(TestRun.Source.OWN))
                    .extracting(Result::name)
                    .containsExactly("of 5");
            assertThat(tester.answer(files, exercise.about().questions().getFirst())
                            .message())
                    .isEqualTo("441");
        }
    }

    @Test
    void aProgramThatCannotStartFailsEveryTestAndNamesTheLine() throws Exception {
        try (ExecutionSlot slot = programRunner.acquire(JudgingListener.NONE)) {
            TestRun run = new AssistedTestRunner(exercise(Language.PYTHON), slot)
                    .all(program(Language.PYTHON, "return )"), 1);
            assertThat(run.results()).hasSize(3).noneMatch(Result::passed);
            assertThat(run.messages().getFirst().line()).isEqualTo(3);
        }
    }

    private static ProposedEdit proposal(String id, String result, String breaks) {
        Optional<String> wrong = Optional.of(breaks).filter(it -> !it.isEmpty());
        var edit =
                new ProposedEdit.Replacement("Calc.py", new Code("return 0;"), List.of(), new Code("return " + result));
        return new ProposedEdit(
                id,
                "doubling",
                1,
                id,
                List.of(),
                "",
                wrong,
                wrong.map(_ -> result).stream().toList(),
                wrong,
                List.of(edit));
    }

    @Test
    void theProofRefutesEveryFalseClaim() throws Exception {
        AssistedExercise exercise = exercise(
                Language.PYTHON,
                proposal("right", "2 * n", ""),
                proposal("wrong", "n * n", "of 3"),
                proposal("not-right", "n + 2", ""),
                proposal("not-wrong", "n + n", "of 3"),
                proposal("obvious", "n", "of 3"),
                proposal("another-test", "min(2 * n, 6)", "of 3"));
        assertThat(AssistedCheck.of(exercise, programRunner, CheckDepth.PROOF).mistakes())
                .extracting(mistake -> mistake.split(": ", -1)[1])
                .containsExactly("not-right", "not-wrong", "obvious", "another-test");
    }
}
