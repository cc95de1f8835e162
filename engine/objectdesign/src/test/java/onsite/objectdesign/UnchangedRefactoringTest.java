package onsite.objectdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Test;

class UnchangedRefactoringTest {
    @Test
    void theStartingCodeIsRefusedInEveryLanguage() throws Exception {
        List<ObjectDesign> refactorings = ObjectDesignCatalog.read(Path.of("../../content")).designs().values().stream()
                .filter(design -> design.refactoring().isPresent())
                .toList();
        assertThat(refactorings).isNotEmpty();
        for (ObjectDesign design : refactorings) {
            var grader = new StageGrader(design, design.stages().getFirst(), new StageScenarioRunner(), () -> {
                throw new AssertionError("unchanged code doesn't run");
            });
            for (Language language : design.languages()) {
                DesignStage stage = design.in(language).orElseThrow().stages().getFirst();
                var files = new TreeMap<>(stage.tangled());
                files.putAll(stage.given());

                Judgement judgement = grader.grade(
                        new Submission(design.slug(), language, files), new TestScope.All(), JudgingListener.NONE);

                assertThat(judgement.verdict()).isEqualTo(Verdict.WRONG_ANSWER);
                assertThat(judgement.failure().orElseThrow().message()).contains("same structure");
            }
        }
    }

    @Test
    void pythonCommentsDocstringsQuotesAndNamesAreNotStructure() {
        assertThat(python("def f(a):\n    return a + \"x\"\n"))
                .isEqualTo(python("# It's tidy.\ndef g(b):\n    \"\"\"Add\n    an x.\"\"\"\n    return b + 'x'\n"));
    }

    @Test
    void floorDivisionIsNotAComment() {
        assertThat(python("a = b // 10")).isNotEqualTo(python("a = b // rate(b)"));
    }

    @Test
    void goTestsAndEmptyFilesAreNotStructure() {
        var files = new TreeMap<>(Map.of("a.go", "package main\ntype A struct{}\n"));
        String before = CodeStructure.of(Language.GO, files);
        files.put("a_test.go", "package main\nfunc TestA() {}\n");
        files.put("b.go", "package main\n// Later.\n");

        assertThat(CodeStructure.of(Language.GO, files)).isEqualTo(before);
    }

    private static String python(String code) {
        return CodeStructure.of(Language.PYTHON, new TreeMap<>(Map.of("a.py", code)));
    }
}
