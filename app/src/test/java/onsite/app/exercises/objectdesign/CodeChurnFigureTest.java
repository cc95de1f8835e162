package onsite.app.exercises.objectdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import onsite.app.TestContent;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesign;
import onsite.objectdesign.ObjectDesignCatalog;
import onsite.objectdesign.churn.CodeChurn;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CodeChurnFigureTest {
    private static final SortedMap<Slug, ObjectDesign> ALL =
            ObjectDesignCatalog.read(TestContent.ALL).designs();

    private static int changed(Language language, Map<String, String> before, Map<String, String> after) {
        return CodeChurn.between(language, before, after).orElseThrow().changed();
    }

    private static CodeChurnFigure figure(StagedSolution solution, int stage) throws IOException {
        List<DesignStage> stages =
                Objects.requireNonNull(ALL.get(new Slug("parking-lot"))).stages();
        return CodeChurnFigure.of(
                        solution.at(stage - 1), solution.at(stage), stages.get(stage - 2), stages.get(stage - 1), false)
                .orElseThrow();
    }

    /// Outside Java, it leaves out the refactorings: a fat interface, for one, costs new methods, which don't count.
    @ParameterizedTest
    @EnumSource(names = {"JAVA", "PYTHON", "GO"})
    void tangledDesignsChangeAtLeastTwiceAsMuch(Language language) {
        List<ObjectDesign> designs = ALL.values().stream()
                .filter(design ->
                        language == Language.JAVA || design.refactoring().isEmpty())
                .flatMap(design -> design.in(language).stream())
                .toList();
        for (ObjectDesign design : designs) {
            int good = 0;
            int tangled = 0;
            for (int i = 1; i < design.stages().size(); i++) {
                var before = design.stages().get(i - 1);
                var now = design.stages().get(i);
                good += changed(language, before.reference(), now.reference());
                tangled += changed(language, before.tangled(), now.tangled());
            }

            assertThat(tangled).as(design.name()).isGreaterThanOrEqualTo(2 * good);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void aClassForEachIdeaChangesLessThanOneClass(int stage) throws IOException {
        assertThat(figure(StagedSolution.CLASS_FOR_EACH_IDEA, stage).yours().changed())
                .isLessThan(figure(StagedSolution.ONE_TIDY_CLASS, stage).yours().changed());
    }

    /// The old classes stay as they are, and each stage gets a changed copy.
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aCopyForEachStageIsMoreReworkThanAGoodDesignNeeds(int stage) throws IOException {
        CodeChurnFigure figure = figure(StagedSolution.COPY_PER_STAGE, stage);

        assertThat(figure.yours().changed()).isGreaterThan(figure.good());
    }

    @Test
    void itSaysWhatWasAddedAndWhereTheChangesAre() throws IOException {
        CodeChurnFigure figure = figure(StagedSolution.ONE_TIDY_CLASS, 4);

        assertThat(figure.title()).isEqualTo("This requirement changed 2 statements of your existing logic");
        assertThat(figure.summary())
                .startsWith("You added 1 type and 2 methods. You changed 2 statements in ParkingLot.park().");
    }

    @Test
    void aLowCountIsNoPraiseForOneClassOrInAStageThatFavorsTheTangledDesign() {
        var yours = new CodeChurn(List.of(), 0, 0);

        assertThat(new CodeChurnFigure(yours, 4, 1, false).summary()).endsWith("isn't a sign of a good design.");
        assertThat(new CodeChurnFigure(yours, 1, 4, false).summary()).doesNotContain("isn't a sign");
        assertThat(new CodeChurnFigure(yours, 1, 4, true).summary()).contains("rules out a yes");
    }
}
