package onsite.app.interview.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.TestModels;
import onsite.app.platform.roundkinds.ClarifyingQuestions;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.localmodels.questions.KeywordMatcher;
import onsite.localmodels.questions.KeywordMatcher.Match;
import onsite.localmodels.questions.StatementSentenceAnswers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// People typed these questions without knowing the prepared ones. Each line has the problem, the
/// number of the prepared question that they meant (or `constraints`, or `none`), and their words.
///
/// Improve synonyms and phrasings with the help of `typed-questions.tsv` only. The held-out file
/// shows whether that helps with questions that nobody has seen yet.
@Tag("slow")
class TypedQuestionTest {
    private static final ProblemCatalog CATALOG = TestContent.all().catalog();
    private static final int NONE = -1;

    private record Typed(String words, int expected, Match meant) {
        boolean answerable() {
            return expected != NONE && expected != KeywordMatcher.CONSTRAINTS;
        }

        boolean right() {
            return meant.sure() && meant.questions().contains(expected);
        }

        boolean wrong() {
            return meant.sure() && !meant.questions().contains(expected);
        }

        boolean oneClickAway() {
            return !meant.sure() && meant.questions().contains(expected);
        }
    }

    private static final List<Typed> SEEN = read("typed-questions.tsv");
    private static final List<Typed> HELD_OUT = read("typed-questions-held-out.tsv");

    private static List<Typed> read(String file) {
        try (var in = TypedQuestionTest.class.getResourceAsStream(file)) {
            String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            return text.lines().map(line -> typed(line.split("\t"))).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Typed typed(String[] line) {
        String first = line[1].replaceFirst("[ |].*", "");
        int expected = switch (first) {
            case "none", "says" -> NONE; // words alone can't find a quote
            case "constraints" -> KeywordMatcher.CONSTRAINTS;
            default -> Integer.parseInt(first);
        };
        return new Typed(line[2], expected, meant(line[0], line[2]));
    }

    @Test
    void theConstraintsLeaveOutTheFollowUps() {
        Problem problem = CATALOG.problem(new Slug("sort-list")).orElseThrow();

        assertThat(ClarifyingQuestions.of(problem))
                .hasEntrySatisfying(
                        KeywordMatcher.CONSTRAINTS,
                        it -> assertThat(it.answer()).contains("≤").doesNotContain("Follow-up"));
    }

    private static Match meant(String slug, String typed) {
        Problem problem = CATALOG.problem(new Slug(slug)).orElseThrow();
        return ClarifyingQuestions.meant(TestModels.WORDS_ALONE, typed, ClarifyingQuestions.of(problem));
    }

    private static double percent(Stream<Typed> typed, Predicate<Typed> which) {
        List<Typed> all = typed.toList();
        return 100.0 * all.stream().filter(which).count() / all.size();
    }

    private static Stream<Typed> answerable() {
        return Stream.of(SEEN, HELD_OUT).flatMap(List::stream).filter(Typed::answerable);
    }

    @Test
    void aConfidentAnswerIsRarelyWrong() {
        assertThat(percent(answerable(), Typed::wrong)).isLessThan(4);
        Stream<Typed> others = Stream.of(SEEN, HELD_OUT).flatMap(List::stream).filter(t -> !t.answerable());
        assertThat(percent(others, Typed::wrong)).isLessThan(5);
    }

    @Test
    void mostQuestionsGetTheirAnswerAtOnceOrAfterOneClick() {
        assertThat(percent(answerable(), Typed::right)).isGreaterThan(40);
        assertThat(percent(answerable(), t -> t.right() || t.oneClickAway())).isGreaterThan(80);
    }

    @ParameterizedTest
    @CsvSource({
        "Are there duplicates?, 0",
        "dupes?, 0",
        "IS IT SORTED, 1",
        "is it sroted, 1",
        "anything below zero?, 2",
        "can i use a hashmap, 4",
        "max size?, 1000",
    })
    void manyWordsMeanTheSame(String typed, int question) {
        assertThat(meant("two-sum", typed)).isEqualTo(new Match(true, List.of(question)));
    }

    @ParameterizedTest
    @CsvSource({
        "How large can the array get?, 1000",
        "Could the array be empty?, 1000",
        "Can there be negative numbers?, 1000",
        "Are the values sorted?, 0",
    })
    void basicQuestionsGetAnAnswerWhateverTheInputIsCalled(String typed, int question) {
        assertThat(meant("single-number", typed)).isEqualTo(new Match(true, List.of(question)));
    }

    @Test
    void everySuggestionIsUnderstoodWordForWord() {
        for (Problem problem : CATALOG.problems().values()) {
            var questions = ClarifyingQuestions.of(problem);
            var suggested = new TreeMap<>(questions);
            suggested.keySet().removeIf(StatementSentenceAnswers::isQuote);
            suggested.forEach((number, question) -> assertThat(
                            ClarifyingQuestions.meant(TestModels.WORDS_ALONE, question.question(), questions))
                    .as(question.question())
                    .isEqualTo(new Match(true, List.of(number))));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "valid-brackets, Is an empty string balanced?",
        "tree-depth, How many nodes at most?",
        "reverse-list, How many nodes at most?",
        "lru-cache, Any constraints I should know about?",
    })
    void plainQuestionsAboutTheInputAreAnsweredAtOnce(String slug, String typed) {
        assertThat(meant(slug, typed).sure()).isTrue();
    }

    @Test
    void theSizeOfTheInputIsNotThatOfSomethingElse() {
        assertThat(meant("edit-distance", "How large can the array get?"))
                .isEqualTo(new Match(true, List.of(KeywordMatcher.CONSTRAINTS)));
    }

    @ParameterizedTest
    @CsvSource({"What is the weather like?", "may it be", "?", "lorem ipsum"})
    void nonsenseMeansNothing(String typed) {
        assertThat(meant("two-sum", typed)).isEqualTo(new Match(false, List.of()));
    }
}
