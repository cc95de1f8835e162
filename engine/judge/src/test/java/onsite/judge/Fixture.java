package onsite.judge;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import onsite.runner.language.LanguageSupport;

/// One judge for all tests of this module, on the project's own packages. Its cache lies under
/// `target`.
final class Fixture {
    /// A right solution of two-sum, linear in time and space.
    static final String TWO_SUM_PYTHON = """
        class Solution:
            def two_sum(self, nums, target):
                seen = {}
                for i, n in enumerate(nums):
                    if target - n in seen:
                        return [seen[target - n], i]
                    seen[n] = i
        """;

    private static final Path ROOT = projectRoot();
    private static final ProgramRunner PROGRAM_RUNNER =
            opened(TestedGo.settings(Runtime.getRuntime().availableProcessors()));
    private static final Judge JUDGE = opened(ExplanationBudget.DEFAULT);
    private static final Judge PATIENT_JUDGE =
            opened(new ExplanationBudget(Duration.ofMinutes(1), Duration.ofSeconds(10)));
    private static final ProblemCatalog CATALOG = ProblemCatalog.read(ROOT.resolve("content"));

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            JUDGE.close();
            PATIENT_JUDGE.close();
            PROGRAM_RUNNER.close();
        }));
    }

    private Fixture() {}

    private static Path projectRoot() {
        Path folder = Path.of("").toAbsolutePath();
        while (folder != null && !Files.isDirectory(folder.resolve("content/problems"))) {
            folder = folder.getParent();
        }
        return Objects.requireNonNull(folder, "the tests run inside the project");
    }

    private static Judge opened(ExplanationBudget budget) {
        try {
            return new Judge(PROGRAM_RUNNER, PROGRAM_RUNNER.cache(), budget);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ProgramRunner opened(ProgramRunnerSettings settings) {
        try {
            return ProgramRunner.open(settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ProgramRunner programRunner() {
        return PROGRAM_RUNNER;
    }

    static LanguageSupport support(Language language) {
        return PROGRAM_RUNNER.languages().stream()
                .filter(each -> each.language() == language)
                .findFirst()
                .orElseThrow();
    }

    /// Skips the test if the language is missing. In CI, that's a failure.
    static void assumeInstalled(Language language) {
        assumeTrue(PROGRAM_RUNNER.toolchain(language).isPresent(), language.label() + " isn't installed");
    }

    static Path content() {
        return ROOT.resolve("content");
    }

    static Judge judge() {
        return JUDGE;
    }

    /// Finishes an explanation even on a busy machine.
    static Judge patientJudge() {
        return PATIENT_JUDGE;
    }

    static java.util.Collection<Problem> problems() {
        return CATALOG.problems().values();
    }

    static Problem problem(String slug) {
        Problem problem = CATALOG.problems().get(new Slug(slug));
        if (problem == null) {
            throw new IllegalStateException("no package " + slug + ": " + CATALOG.diagnostics());
        }
        return problem;
    }

    static Judgement judged(String slug, Language language, String source) {
        return judged(slug, language, source, new TestScope.All());
    }

    static Judgement judged(String slug, Language language, String source, TestScope scope) {
        return judged(JUDGE, slug, language, source, scope);
    }

    /// For tests that expect the very smallest input, or a measurement of memory.
    static Judgement explained(String slug, Language language, String source) {
        return judged(PATIENT_JUDGE, slug, language, source, new TestScope.All());
    }

    private static Judgement judged(Judge judge, String slug, Language language, String source, TestScope scope) {
        assumeInstalled(language);
        try {
            return judge.judge(
                    problem(slug), Submission.of(new Slug(slug), language, source), scope, JudgingListener.NONE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /// Copies a small package with weak tests into a folder, and returns the copy.
    static Path copyOfCountAtLeast(Path folder) throws IOException, URISyntaxException {
        Path original = Path.of(Objects.requireNonNull(Fixture.class.getResource("verify/count-at-least"))
                .toURI());
        Path copy = folder.resolve("count-at-least");
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(original.relativize(file).toString()));
            }
        }
        return copy;
    }
}
