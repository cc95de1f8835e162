package onsite.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.catalog.Diagnostics;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;

/// Judges SQL for the tests of this module.
record TestJudge(ProgramRunner runner) implements AutoCloseable {
    static final Path CONTENT = Path.of("../../content");

    /// @param cache starts empty, so that no earlier run's answer keys count
    static TestJudge open(Path cache) throws IOException {
        System.setProperty(ProgramRunner.LAZY, "true");
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        return new TestJudge(ProgramRunner.open(
                ProgramRunnerSettings.in(cache).withToolchains(toolchains).forOneIn(Language.SQL)));
    }

    static SqlExercise exercise(String slug) {
        var diagnostics = new Diagnostics();
        Optional<SqlExercise> exercise = SqlCatalog.read(CONTENT, new Slug(slug), diagnostics);
        assertThat(diagnostics.all()).isEmpty();
        return exercise.orElseThrow();
    }

    static String submission(String slug, String path) {
        return Objects.requireNonNull(exercise(slug).submissions().get(path + ".sql"), path);
    }

    Judgement submit(String slug, String source) throws InterruptedException {
        return grade(slug, source, new TestScope.All());
    }

    Judgement sample(String slug, String source) throws InterruptedException {
        return grade(slug, source, new TestScope.Samples());
    }

    Judgement scratch(String slug, String source, String input) throws InterruptedException {
        return grade(slug, source, new TestScope.Custom(List.of(input)));
    }

    /// For SQL that has to reach another limit before the time limit, even on a slow machine.
    Judgement sampleWithAmpleTime(String slug, String source) throws InterruptedException {
        return grade(slug, source, new TestScope.Samples(), Duration.ofMinutes(2));
    }

    private Judgement grade(String slug, String source, TestScope scope) throws InterruptedException {
        return grade(slug, source, scope, SqlGrader.LIMIT);
    }

    private Judgement grade(String slug, String source, TestScope scope, Duration limit) throws InterruptedException {
        assumeTrue(runner.toolchain(Language.SQL).isPresent(), "PostgreSQL can't run here");
        SqlExercise exercise = exercise(slug);
        var submission = new Submission(
                exercise.id(), Language.SQL, new TreeMap<>(Map.of("solution.sql", source)), Optional.empty());
        return new SqlGrader(exercise, () -> runner, limit).grade(submission, scope, JudgingListener.NONE);
    }

    /// The verdict's code, its sentence and all its evidence.
    static String story(Judgement judgement) {
        String sentence = judgement
                .failure()
                .map(Judgement.Failure::message)
                .orElseGet(() -> judgement.cases().getFirst().message());
        return judgement.verdict().code() + " " + sentence + "\n"
                + Exhibit.of(judgement).stream()
                        .map(it -> it.title() + "\n" + it.plain())
                        .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        runner.close();
    }
}
