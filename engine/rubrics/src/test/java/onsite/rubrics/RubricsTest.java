package onsite.rubrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.interview.Level;
import onsite.rubrics.Rubric.Criterion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RubricsTest {
    @ParameterizedTest
    @EnumSource
    void noCriterionHasAPlaceholder(AnswerType type) {
        assertThat(type.rubric().criteria())
                .allSatisfy(each -> assertThat(each.asks() + each.probe()).doesNotContain("{", "}"));
    }

    /// A probe counts as asked if an earlier question contains it.
    @ParameterizedTest
    @EnumSource
    void everyProbeIsAQuestionThatNoOtherContains(AnswerType type) {
        List<String> probes = Stream.concat(
                        type.rubric().criteria().stream().map(Criterion::probe), type.rubric().deeper().stream())
                .toList();

        assertThat(type.rubric().deeper()).hasSize(2);
        for (String probe : probes) {
            assertThat(probe).matches("[A-Z].*[?.]");
            assertThat(probes).filteredOn(other -> other.contains(probe)).containsExactly(probe);
        }
    }

    @ParameterizedTest
    @EnumSource
    void noRubricHasAnIdTwiceOrAsksAJuniorAboutScope(AnswerType type) {
        Rubric rubric = type.rubric();

        assertThat(rubric.criteria()).extracting(Criterion::id).doesNotHaveDuplicates();
        assertThat(rubric.criteria())
                .filteredOn(Criterion::scope)
                .noneMatch(each -> each.needed().isEmpty() || each.isNeededAt(Level.JUNIOR));
    }

    @Test
    void aThemeThatAnAuthorAddedGetsAPrincipleFromItsLabel() {
        assertThat(Rubrics.principle("frugality", "Frugality")).contains("less money");
        assertThat(Rubrics.principle("grit", "True Grit")).contains("True Grit");
    }
}
