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
    void adviceUsesANoteExactlyWhereTheReaderGetsOne(AnswerType type) {
        for (Criterion each : type.rubric().criteria()) {
            assertThat(each.missed().contains("{note}"))
                    .as(each.id())
                    .isEqualTo(each.asks().matches("(?s).*\\b[Tt]he note\\b.*"));
            assertThat(each.missed().replace("{note}", "") + each.asks() + each.probe())
                    .doesNotContain("{", "}");
        }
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
    void everyRubricAsksAboutInstructionsAndHasNoIdTwice(AnswerType type) {
        Rubric rubric = type.rubric();

        assertThat(rubric.questions())
                .containsKey(Rubric.RedFlag.STEERING)
                .hasSize(rubric.criteria().size() + rubric.flags().size());
        assertThat(rubric.criteria())
                .filteredOn(Criterion::scope)
                .noneMatch(each -> each.needed().isEmpty() || each.isNeededAt(Level.JUNIOR));
    }

    @Test
    void theExamsAnswersHaveTheNotesThatTheirRubricsReferTo() {
        for (Answer each : Exam.WHOLE.answers()) {
            assertThat(each.notes().keySet())
                    .as(each.title())
                    .containsExactlyInAnyOrderElementsOf(each.type().rubric().criteria().stream()
                            .filter(it -> it.missed().contains("{note}"))
                            .map(Criterion::id)
                            .toList());
        }
    }

    @Test
    void aThemeThatAnAuthorAddedGetsAPrincipleFromItsLabel() {
        assertThat(Rubrics.principle("frugality", "Frugality")).contains("less money");
        assertThat(Rubrics.principle("grit", "True Grit")).contains("True Grit");
    }
}
