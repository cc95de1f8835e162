package onsite.objectdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import onsite.exercise.CheckDepth;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.objectdesign.DesignStage.Wrong;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The judge of object designs. `onsite content check` runs the solutions of every design.
@Tag("slow")
@Timeout(300)
class ObjectDesignCatalogTest {
    private static final ObjectDesignCatalog ALL = ObjectDesignCatalog.read(Path.of("../../content"));

    @TempDir
    private static Path cache;

    private static ProgramRunner programRunner;
    private static ExecutionSlot slot;
    private static final StageScenarioRunner CHECK = new StageScenarioRunner();

    @BeforeAll
    static void open() throws Exception {
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        programRunner = ProgramRunner.open(
                ProgramRunnerSettings.in(cache).withToolchains(toolchains).forOneIn(Language.JAVA));
        slot = programRunner.acquire(JudgingListener.NONE);
    }

    @AfterAll
    static void close() {
        programRunner.close();
    }

    private static ObjectDesign design(String slug) {
        return Objects.requireNonNull(ALL.designs().get(new Slug(slug)));
    }

    private static StageResult run(DesignStage stage, Map<String, String> files) throws Exception {
        return CHECK.check(slot, stage, files, _ -> {}, JudgingListener.NONE);
    }

    @Test
    void haveNoMistake() {
        assertThat(ALL.diagnostics()).isEmpty();
        assertThat(ALL.designs()).isNotEmpty();
    }

    @Tag("long")
    @Test
    void authorsLearnWhatIsWrong() throws Exception {
        ObjectDesign lot = design("parking-lot");
        DesignStage first = lot.stages().getFirst();
        Map<String, String> mistaken = first.wrong().getFirst().files();

        assertThat(complaints(lot, first, mistaken, List.of()))
                .containsExactly("stage 1: the solution fails. [L R] After car A parks, van B is refused."
                        + " Expected: Van B parks.");
        assertThat(complaints(
                        lot, first, first.reference(), List.of(new Wrong(new Slug("right"), "", first.reference()))))
                .containsExactly("stage 1: wrong/right passes. Add a scenario that it fails.");
    }

    /// About a design that has only one stage.
    private static List<String> complaints(
            ObjectDesign design, DesignStage stage, Map<String, String> solution, List<Wrong> wrong) throws Exception {
        var changed = new DesignStage(
                1,
                stage.title(),
                stage.statement(),
                stage.given(),
                new TreeMap<>(solution),
                new TreeMap<>(),
                stage.play(),
                stage.scenarios(),
                wrong,
                Optional.empty());
        return new ObjectDesignCheck(CHECK, slot, CheckDepth.PROOF)
                .complaints(new ObjectDesign(
                        design.slug(),
                        design.name(),
                        design.aliases(),
                        design.difficulty(),
                        design.refactoring(),
                        design.minutes(),
                        List.of(changed),
                        design.legend(),
                        design.talk(),
                        design.editions()));
    }

    @Test
    void setupsAreSaidInWords() {
        ScenarioSetupLegend spots =
                ScenarioSetupLegend.read("S, R, and L are small, regular, and large spots. Vans need a large one.");

        assertThat(spots.say("R L R")).isEqualTo("Spots: regular, large, regular. Vans need a large one.");
        assertThat(spots.say("")).isEqualTo("No spots. Vans need a large one.");
        assertThat(ScenarioSetupLegend.read("Each scenario starts with the items in the machine.")
                        .say("gum cola"))
                .isEqualTo("Items: gum, cola");
        assertThat(ScenarioSetupLegend.read("# Scenarios").say("4 floors")).isEqualTo("4 floors");
    }

    /// Greedy change fails here only if somebody paid with many coins.
    @Tag("long")
    @Test
    void stepsGetShorterToo() throws Exception {
        DesignStage stage = design("vending-machine").stages().get(1);
        Wrong greedy = stage.wrong().stream()
                .filter(wrong -> wrong.name().text().contains("largest-coin"))
                .findFirst()
                .orElseThrow();

        StageResult.Failure failure = run(stage, greedy.files()).failure().orElseThrow();

        assertThat(String.join(" ", failure.scenario().steps()).split(" "))
                .as("%s", failure)
                .hasSizeLessThan(20);
    }

    @Test
    void pastedCodeMayNameItsPackage() throws Exception {
        DesignStage stage = design("parking-lot").stages().getFirst();
        var files = new TreeMap<>(stage.reference());
        files.replaceAll((_, text) -> "package com.example.lot;\n" + text);

        assertThat(run(stage, files)).matches(StageResult::isPassed);
    }

    @Test
    void aRefactoringNeedsMoreThanCommentsAndOtherNames() throws Exception {
        ObjectDesign rates = design("parcel-rates");
        DesignStage stage = rates.stages().getFirst();
        var renamed = new TreeMap<>(stage.tangled());
        renamed.replaceAll((_, text) -> "// Tidied up.\n" + text.replaceAll("\\bservice\\b", "way"));
        assertThat(String.join("", renamed.values())).contains("way == Service.LOCKER");
        var grader = new StageGrader(rates, stage, CHECK, () -> programRunner);

        for (var files : List.of(stage.tangled(), renamed)) {
            var submission = new Submission(rates.slug(), Language.JAVA, files);

            assertThat(grader.grade(submission, new TestScope.All(), JudgingListener.NONE)
                            .failure())
                    .hasValueSatisfying(failure -> assertThat(failure.message()).contains("same structure"));
        }
    }

    @Test
    void codeThatEndsTheProgramPassesNothing() throws Exception {
        DesignStage stage = ALL.designs().firstEntry().getValue().stages().getFirst();
        var files = new TreeMap<>(stage.reference());
        files.replaceAll((_, text) -> text.replaceFirst("\\{", "{ static { System.exit(0); }"));

        StageResult result = run(stage, files);

        assertThat(result.passed()).isZero();
        assertThat(result.failure().orElseThrow().verdict()).isEqualTo(Verdict.RUN_TIME_ERROR);
    }
}
