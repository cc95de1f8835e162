package onsite.objectdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.catalog.Diagnostics;
import onsite.exercise.Language;
import org.junit.jupiter.api.Test;

/// Designs in Python and Go, as far as nothing has to run.
class EditionsTest {
    private static final ObjectDesignCatalog ALL = ObjectDesignCatalog.read(Path.of("../../content"));
    private static final Pattern CODE = Pattern.compile("(?<!`)`([^`\n]+)`(?!`)");
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");

    private static Stream<ObjectDesign> translated() {
        return ALL.designs().values().stream()
                .flatMap(design ->
                        Stream.of(Language.PYTHON, Language.GO).flatMap(language -> design.in(language).stream()));
    }

    private static List<String> names(String code) {
        return NAME.matcher(code).results().map(MatchResult::group).toList();
    }

    private static List<String> namesInCode(String markdown) {
        return CODE.matcher(markdown)
                .results()
                .flatMap(code -> names(code.group(1)).stream())
                .toList();
    }

    @Test
    void statementsOnlyUseNamesThatExistInTheirLanguage() {
        assertThat(ALL.diagnostics()).isEmpty();
        assertThat(translated()).hasSizeGreaterThanOrEqualTo(6);
        translated().flatMap(design -> design.stages().stream()).forEach(stage -> {
            String code = stage.given().values()
                    + " "
                    + stage.translation().orElseThrow().starter().values();
            assertThat(namesInCode(stage.statement()))
                    .as("%s in %s", stage.title(), stage.language())
                    .isSubsetOf(names(code + " None True False true false nil"));
        });
    }

    @Test
    void hintsOnlyUseNamesThatExistInTheirLanguage() {
        translated().forEach(design -> {
            DesignStage last = design.stages().getLast();
            var starter = last.translation().orElseThrow().starter().values();
            assertThat(namesInCode(design.talk()))
                    .as("%s in %s", design.name(), last.language())
                    .isSubsetOf(names(last.given().values() + " "
                            + last.reference().values() + " " + starter + " KeyError else Payment"));
        });
    }

    @Test
    void everyLanguagePlaysTheSameScenariosAndHasAWrongVersionOfEachStage() {
        translated().flatMap(design -> design.stages().stream()).forEach(stage -> {
            assertThat(stage.scenarios()).isEqualTo(stage.original().scenarios());
            assertThat(stage.wrong())
                    .as("%s in %s", stage.title(), stage.language())
                    .isNotEmpty();
        });
    }

    @Test
    void aPhraseThatNoTextHasAnymoreIsReported() {
        var diagnostics = new Diagnostics();
        String table =
                "| Java | Go |\n|---|---|\n| `a` | `b` |\n| `a` and `b` | both |\n| `b` | `c` |\n| `gone` | x |\nnonsense";
        String text = "`a`, `b`, `a` and `b`";

        LanguageSpecificWording wording =
                LanguageSpecificWording.read(table, text, diagnostics.in(Path.of("wording.md")));

        assertThat(wording.of(text)).isEqualTo("`b`, `c`, both");
        assertThat(diagnostics.all()).hasSize(2);
        assertThat(diagnostics.all().toString()).contains("says: `gone`", "a row is written like");
    }

    @Test
    void nothingThatCandidatesPrintBecomesAStep() {
        var random = new Random(1);
        String letters = ">=!?#|\n x";
        for (int i = 0; i < 500; i++) {
            var printed = new StringBuilder();
            random.ints(random.nextInt(12), 0, letters.length()).forEach(at -> printed.append(letters.charAt(at)));

            assertThat(ScenarioOutput.read(
                            DriverOutputParser.unmarked("\u001e>R\n" + printed + "\u001e=Car A parks\n")))
                    .singleElement()
                    .matches(it -> it.said().equals(List.of("Car A parks"))
                            && it.ended().isEmpty())
                    .matches(it -> it.printed().contentEquals(printed));
        }
    }
}
