package onsite.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.catalog.Diagnostics;
import onsite.codebase.Codebase;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;

/// What the tests of this module share.
final class TestPrograms {
    static final Path CONTENT = Path.of("../../content");

    private TestPrograms() {}

    static ProgramRunner open() throws IOException {
        System.setProperty(ProgramRunner.LAZY, "true");
        Path cache = Path.of("target/runner").toAbsolutePath();
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        return ProgramRunner.open(
                ProgramRunnerSettings.in(cache).withToolchains(toolchains).forOneIn(Language.PYTHON));
    }

    static IntegrationExercise exercise(String slug) {
        var diagnostics = new Diagnostics();
        Optional<IntegrationExercise> exercise = IntegrationCatalog.read(CONTENT, new Slug(slug), diagnostics);
        assertThat(diagnostics.all()).isEmpty();
        return exercise.orElseThrow();
    }

    static Submission submission(IntegrationExercise exercise, Codebase code) {
        return new Submission(exercise.id(), code.language(), code.files(), Optional.empty());
    }

    /// The verdict with its evidence, a line for each exchange.
    static String story(Judgement judgement) {
        String rows = IntegrationGrader.transcript(judgement)
                .map(transcript -> transcript.rows().stream()
                                .map(row -> "%s %s | %s | %s\n"
                                        .formatted(row.proof() ? ">" : " ", row.request(), row.response(), row.note()))
                                .collect(Collectors.joining("", "[" + transcript.rule() + "]\n", ""))
                        + transcript.printed())
                .orElse(judgement.diagnostics().toString());
        return judgement.verdict() + " "
                + judgement.failure().map(Judgement.Failure::firstMessage).orElse("") + " " + rows;
    }
}
