package onsite.codebase.squash;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.codebase.Codebase;
import onsite.codebase.CompiledCodebase;
import onsite.codebase.StdioTestCase;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import onsite.runner.language.Compilation;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A program that should double a number, and squares it.
@Tag("slow")
final class SquashGraderTest {
    private static final String MAIN = "from calc import double\nprint(double(int(input())))\n";
    private static final String RIGHT = repair("right", "2 * n");
    private static final String WRONG = repair("wrong", "4") + repair("wrong", "n + 2");

    private static ProgramRunner programRunner;

    @TempDir
    private Path content;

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

    @BeforeEach
    void writeTheSquash() throws IOException {
        write("squash.yaml", "{name: Twice, language: python, difficulty: easy, minutes: 5, hints: [Look.]}");
        write("program/main.py", MAIN);
        write("program/calc.py", calc("n * n"));
        for (String name : List.of("program/README.md", "report.md", "solution.md")) {
            write(name, "Words.");
        }
        write("example.txt", "=== two\n2\n--- expected\n4\n");
        write("hidden.txt", "=== reported\n3\n--- expected\n6\n");
        write("generated.txt", "=== large\n77777\n--- expected\n155554\n");
        write("repairs.txt", RIGHT + WRONG + repair("wrong", "min(n * n, 6)"));
    }

    private static String calc(String result) {
        return "def double(n):\n    return " + result + "\n";
    }

    private static String repair(String kind, String result) {
        return "=== %s: %s\n@@ calc.py\n-    return n * n\n+    return %s\n".formatted(kind, result, result);
    }

    private void write(String name, String text) throws IOException {
        Path folder = content.resolve("squash/twice");
        Files.createDirectories(folder.resolve("program"));
        Files.writeString(folder.resolve(name), text);
    }

    private BugSquash squash() {
        return SquashCatalog.read(content).all().getFirst();
    }

    private Judgement grade(String result, String tests, TestScope scope) throws InterruptedException {
        var files = Map.of("main.py", MAIN, "calc.py", calc(result), BugSquash.TESTS, tests);
        return new SquashGrader(squash(), () -> programRunner)
                .grade(
                        new Submission(squash().id(), Language.PYTHON, new TreeMap<>(files), Optional.empty()),
                        scope,
                        JudgingListener.NONE);
    }

    private List<String> mistakes() throws InterruptedException {
        return new SquashCheck(squash(), () -> programRunner).mistakes();
    }

    @Test
    void aJudgementNamesAHiddenTestAndTellsNothingOfItsText() throws InterruptedException {
        String loud = "print('input', n, file=__import__('sys').stderr) or min(n * n, 6)";
        Judgement judged = grade(loud, "", new TestScope.All());

        assertThat(judged.verdict()).isEqualTo(Verdict.WRONG_ANSWER);
        assertThat(judged.failure().orElseThrow().test()).isEqualTo("large");
        assertThat(judged.failure() + " " + judged.cases()).doesNotContain("77777", "155554");
    }

    @Test
    void ownTestsDecideARunButNotASubmission() throws InterruptedException {
        String mistaken = "=== mine\n5\n--- expected\n11\n=== look\n7\n";
        Judgement submitted = grade("2 * n", mistaken, new TestScope.All());

        assertThat(submitted.verdict()).isEqualTo(Verdict.ACCEPTED);
        assertThat(submitted.cases())
                .extracting(CaseResult::verdict)
                .containsExactly(Verdict.WRONG_ANSWER, Verdict.ACCEPTED);
        assertThat(grade("2 * n", mistaken, new TestScope.Samples()).verdict()).isEqualTo(Verdict.WRONG_ANSWER);
    }

    @Test
    void changingTheExampleDoesNotChangeWhatIsExpected() throws InterruptedException {
        Judgement judged = grade("5", "=== two\n2\n--- expected\n5\n", new TestScope.All());

        assertThat(judged.testsPassed()).isZero();
        assertThat(judged.cases().getFirst().expected()).contains("4");
    }

    @Test
    void aCrashNamesItsInnermostFileAndLine() throws InterruptedException {
        Judgement judged = grade("n // 0", "", new TestScope.Custom(List.of("1")));

        assertThat(judged.verdict()).isEqualTo(Verdict.RUN_TIME_ERROR);
        assertThat(judged.diagnostics().getFirst().file()).isEqualTo("calc.py");
        assertThat(judged.diagnostics().getFirst().line()).isEqualTo(2);
        assertThat(judged.diagnostics().getFirst().message()).startsWith("ZeroDivisionError");
    }

    @Tag("long")
    @Test
    void aCrashInJavaNamesTheProgramsLineAndNotTheLibrarys() throws Exception {
        var files = Map.of("Main.java", "void main() {\n  Integer.parseInt(\"x\");\n}\n");
        try (ExecutionSlot slot = programRunner.acquire(JudgingListener.NONE)) {
            var compiled = CompiledCodebase.of(slot, new Codebase(Language.JAVA, new TreeMap<>(files)));
            try (CompiledCodebase build = ((Compilation.Done<CompiledCodebase>) compiled).program()) {
                var crash = build.run(new StdioTestCase("", "", Optional.empty()))
                        .crashedAt()
                        .orElseThrow();

                assertThat(crash.file() + ":" + crash.line()).isEqualTo("Main.java:2");
                assertThat(crash.message()).contains("NumberFormatException");
            }
        }
    }

    @Test
    void theCheckPassesAFairSquash() throws InterruptedException {
        assertThat(mistakes()).isEmpty();
    }

    @Tag("long")
    @Test
    void theCheckFindsRepairsThatAreJudgedAgainstTheirLabel() throws Exception {
        write("repairs.txt", repair("right", "n") + WRONG + repair("wrong", "n + n"));

        assertThat(mistakes())
                .containsExactly(
                        "The repair 'n' should pass. It fails 'two'. The output is wrong.",
                        "The repair 'n + n' passes every test. Add one that it fails.");
    }

    @Tag("long")
    @Test
    void theCheckWantsAProgramThatPassesItsExampleAndFailsTheReport() throws Exception {
        write("repairs.txt", RIGHT);
        write("hidden.txt", "=== reported\n0\n--- expected\n0\n");
        assertThat(String.join(" ", mistakes())).contains("passes the first hidden test", "three wrong ones");

        write("example.txt", "=== one\n1\n--- expected\n2\n");
        assertThat(mistakes().getFirst()).startsWith("The program has to pass its examples.");
    }

    private void moveTheProgramIntoALibrary() throws IOException {
        write("program/calc.py", calc("2 * n"));
        Path library = Files.createDirectories(content.resolve("squash/_libraries/calc"));
        for (String name : List.of("program", "example.txt", "generated.txt")) {
            Files.move(content.resolve("squash/twice").resolve(name), library.resolve(name));
        }
        write(
                "squash.yaml",
                "{name: Twice, language: python, library: calc, difficulty: easy, minutes: 5, hints: [Look.]}");
        write("bug.txt", "@@ calc.py\n-    return 2 * n\n+    return n * n\n");
    }

    @Test
    void aLibraryWithItsBugIsTheSameAsAProgramOfItsOwn() throws IOException {
        BugSquash own = squash();
        moveTheProgramIntoALibrary();

        assertThat(SquashCatalog.read(content).diagnostics()).isEmpty();
        assertThat(squash().starter()).isEqualTo(own.starter());
        assertThat(squash().hidden()).isEqualTo(own.hidden());
        assertThat(squash().repairs()).isEqualTo(own.repairs());
    }

    @Test
    void aBugThatDoesNotApplyAndAMissingLibraryAreNamed() throws IOException {
        moveTheProgramIntoALibrary();
        write("bug.txt", "@@ calc.py\n-    return n + n\n");
        assertThat(SquashCatalog.read(content).all()).isEmpty();
        assertThat(SquashCatalog.read(content).diagnostics())
                .singleElement()
                .asString()
                .contains("squash/twice/bug.txt", "aren't in calc.py");

        Files.move(content.resolve("squash/_libraries/calc"), content.resolve("squash/_libraries/other"));
        assertThat(SquashCatalog.read(content).diagnostics())
                .singleElement()
                .asString()
                .contains("squash/_libraries/calc");
    }

    @Test
    void anAuthorsMistakeHasItsFileAndLine() throws IOException {
        write("hidden.txt", "\n=== reported\n3\n");
        write("repairs.txt", RIGHT + "=== wrong: lost\n@@ calc.py\n-    return n ** 2\n");
        SquashCatalog read = SquashCatalog.read(content);

        assertThat(read.all()).isEmpty();
        assertThat(read.diagnostics())
                .extracting(each -> each.file() + ":" + each.line())
                .containsExactly("squash/twice/hidden.txt:2", "squash/twice/repairs.txt:5");
    }
}
