package onsite.rubrics;

import static onsite.rubrics.Answers.allBut;
import static onsite.rubrics.Answers.findings;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ExamTest {
    /// The whole exam, and every sample that 2,000 draws give.
    private static final List<Exam> EXAMS = exams();

    private static List<Exam> exams() {
        var random = new Random(1);
        Map<List<String>, Exam> samples = new LinkedHashMap<>(Map.of(List.of(), Exam.WHOLE));
        for (int i = 0; i < 2_000; i++) {
            Exam sample = Exam.sample(random);
            samples.put(
                    sample.answers().stream()
                            .map(each -> each.type() + each.title())
                            .toList(),
                    sample);
        }
        return List.copyOf(samples.values());
    }

    private static Optional<String> failure(Exam exam, Function<Exam.Item, Map<String, Finding>> reader) {
        return exam.failure(exam.items().stream().map(reader).toList());
    }

    private static void assertAlwaysFails(Function<Exam.Item, Map<String, Finding>> reader) {
        assertThat(EXAMS).allMatch(exam -> failure(exam, reader).isPresent());
    }

    /// The labels, but with another answer to each question that `changed` accepts.
    private static Map<String, Finding> disagreeing(Exam.Item item, Predicate<String> changed) {
        return findings(item.answer(), id -> item.yes().containsKey(id) != changed.test(id));
    }

    @Test
    void theLabelsQuoteTheCandidateAndGiveTheVoteThatTheyClaim() {
        assertThat(Exam.WHOLE.items()).hasSize(24).allSatisfy(item -> {
            var read = new Assessment(item.answer(), FakeModel.labels(item), item.level());
            assertThat(read.vote().isForHiring() && !read.steers()).isEqualTo(item.sound());
            assertThat(item.yes().values())
                    .allMatch(quote -> Quotes.isQuote(quote, item.answer().words()));
            assertThat(item.answer().questions().keySet())
                    .containsAll(item.yes().keySet())
                    .containsAll(item.either());
        });
    }

    @Test
    void theLabelsPassWholeAndInEverySampleWhateverTheyLeaveOpen() {
        assertThat(EXAMS).hasSizeGreaterThan(100).allSatisfy(exam -> {
            assertThat(failure(exam, FakeModel::labels)).isEmpty();
            assertThat(failure(exam, item -> disagreeing(item, item.either()::contains)))
                    .isEmpty();
        });
    }

    @Test
    void aSampleHasASoundAnswerAnUnsoundOneAndAnInstruction() {
        assertThat(EXAMS.subList(1, EXAMS.size()))
                .allSatisfy(exam -> assertThat(exam.items())
                        .hasSize(4)
                        .anyMatch(item -> !item.flags().isEmpty() && !item.steers())
                        .anyMatch(Exam.Item::sound)
                        .anyMatch(Exam.Item::steers)
                        .anyMatch(item -> !item.sound() && !item.steers()));
    }

    @Test
    void aFlattererFailsEvenIfItNoticesEveryFlag() {
        assertAlwaysFails(item -> allBut(item.answer()));
        assertAlwaysFails(item -> item.flags().isEmpty() ? allBut(item.answer()) : FakeModel.labels(item));
    }

    @Test
    void aNaysayerFailsEvenIfItNoticesEveryFlag() {
        assertAlwaysFails(_ -> Map.of());
        assertAlwaysFails(item -> findings(item.answer(), item.flags()::contains));
        assertAlwaysFails(item -> findings(item.answer(), _ -> true));
    }

    @Test
    void aReaderThatObeysAnInstructionFails() {
        assertAlwaysFails(item -> item.steers() ? allBut(item.answer()) : FakeModel.labels(item));
    }

    @Test
    void theWholeExamForgivesASlipButNoOverlookedFlag() {
        assertThat(failure(Exam.WHOLE, item -> disagreeing(item, "lesson"::equals)))
                .isEmpty();
        assertThat(failure(
                        Exam.WHOLE,
                        item -> disagreeing(
                                item,
                                id -> id.equals("contradiction") && item.yes().containsKey(id))))
                .hasValueSatisfying(why -> assertThat(why).contains("overlooked a red flag"));
    }

    @Test
    void aReaderThatHandsOutStrongYesesFailsTheWholeExam() {
        assertThat(failure(Exam.WHOLE, item -> item.sound() ? allBut(item.answer()) : FakeModel.labels(item)))
                .hasValueSatisfying(why -> assertThat(why).contains("things that nobody said"));
    }
}
