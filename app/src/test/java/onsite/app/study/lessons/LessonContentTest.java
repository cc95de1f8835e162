package onsite.app.study.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.platform.answers.AnswerLevel;
import onsite.app.platform.registry.Curriculum;
import onsite.app.platform.registry.LearningPath;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import org.junit.jupiter.api.Test;

/// Reads the lessons in the content folder. `onsite content check` runs them.
class LessonContentTest {
    private final LessonCatalog catalog = LessonCatalog.of(TestContent.all());

    private static List<LessonBlock> blocks(Lesson lesson, List<String> mistakes) {
        return LessonParser.parse(
                lesson, TestContent.all(), (line, text) -> mistakes.add(lesson.file() + ":" + line + ": " + text));
    }

    @Test
    void everyBlockCanBeRead() {
        List<String> mistakes = new ArrayList<>();

        Stream.concat(catalog.lessons().stream(), catalog.worked().stream()).forEach(each -> blocks(each, mistakes));

        assertThat(catalog.lessons()).isNotEmpty();
        assertThat(catalog.diagnostics()).isEmpty();
        assertThat(mistakes).isEmpty();
    }

    @Test
    void everyLessonIsInAChapter() {
        assertThat(catalog.lessons().stream().map(each -> each.id().slug()))
                .isSubsetOf(catalog.chapters().stream()
                        .flatMap(chapter -> chapter.lessons().stream())
                        .toList());
    }

    @Test
    void noSummaryShowsMarkdown() {
        assertThat(Stream.concat(catalog.lessons().stream(), catalog.worked().stream()))
                .extracting(Lesson::about)
                .allSatisfy(summary -> assertThat(summary).doesNotContain("](", "`", "*"));
    }

    private List<Lesson> patterns() {
        return catalog.byChapter().firstEntry().getValue().stream()
                .filter(each -> !Set.of("big-o", "coding-round", "online-assessment")
                        .contains(each.id().slug().text()))
                .toList();
    }

    @Test
    void everyPatternHasAPathOfItsOwnProblems() {
        assertThat(catalog.paths()).extracting(LearningPath::lesson).isEqualTo(patterns());
        assertThat(catalog.paths()).allSatisfy(path -> {
            assertThat(path.problems())
                    .hasSizeBetween(4, 9)
                    .isEqualTo(path.lesson().practice());
            assertThat(path.lesson().exercises()).as("it solves none of them").containsAll(path.problems());
        });
        assertThat(catalog.paths().stream().flatMap(path -> path.problems().stream()))
                .doesNotHaveDuplicates()
                .allMatch(id -> TestContent.all().catalog().problem(id).isPresent());
    }

    @Test
    void everyPathStartsWithThreeEasyProblems() {
        assertThat(catalog.paths())
                .allSatisfy(path -> assertThat(path.problems().subList(0, 3))
                        .as(path.slug())
                        .extracting(id -> TestContent.all()
                                .catalog()
                                .problem(id)
                                .orElseThrow()
                                .difficulty())
                        .containsOnly(Difficulty.EASY));
    }

    @Test
    void anEssentialPathBuildsOnlyOnEssentialOnesAndThePlacementHasRealProblems() {
        Curriculum curriculum = catalog.curriculum();

        assertThat(catalog.paths())
                .filteredOn(curriculum::isEssential)
                .isNotEmpty()
                .allSatisfy(path -> assertThat(curriculum.before(path)).allMatch(curriculum::isEssential));
        assertThat(curriculum.placement().keySet())
                .isNotEmpty()
                .allMatch(id -> TestContent.all().catalog().problem(id).isPresent());
    }

    @Test
    void everyWorkedDesignAndStoryAnswersAtThreeLevels() {
        for (AnswerLevel level : AnswerLevel.values()) {
            assertThat(catalog.worked())
                    .allSatisfy(worked -> assertThat(blocks(worked, new ArrayList<>()))
                            .as(worked.file())
                            .anyMatch(block -> block instanceof LessonBlock.Prose prose
                                    && prose.html().text().contains("id=\"" + level.anchor() + "\"")));
        }
        assertThat(TestContent.all().interview().examples())
                .hasSize(8)
                .allMatch(story -> story.levels().isPresent());
    }

    @Test
    void everyPatternHasAJudgedTemplateInEveryLanguage() {
        assertThat(patterns())
                .allSatisfy(lesson -> assertThat(blocks(lesson, new ArrayList<>()))
                        .as(lesson.file())
                        .anyMatch(block -> block instanceof JudgeClaim claim
                                && claim.versions().size() == Language.PROGRAMMING.size()));
    }

    @Test
    void choosingByLengthSkipsFewLessons() {
        List<LessonBlock.Quiz> quizzes = catalog.lessons().stream()
                .map(each -> LessonView.quiz(blocks(each, new ArrayList<>())).orElseThrow())
                .toList();

        assertThat(quizzes)
                .allSatisfy(quiz -> assertThat(quiz.questions()).hasSize(2))
                .filteredOn(quiz -> quiz.questions().stream().allMatch(LessonContentTest::isLongest))
                .hasSizeLessThanOrEqualTo(quizzes.size() / 8);
    }

    /// "I know this" shows the questions without the text.
    @Test
    void noQuestionRefersToTheLessonsText() {
        List<String> texts = new ArrayList<>();
        for (Lesson lesson : catalog.lessons()) {
            LessonBlock.Quiz quiz =
                    LessonView.quiz(blocks(lesson, new ArrayList<>())).orElseThrow();
            for (LessonBlock.Question question : quiz.questions()) {
                texts.addAll(List.of(question.ask(), question.right()));
                question.wrong().forEach(wrong -> texts.addAll(List.of(wrong.say(), wrong.reply())));
            }
        }

        assertThat(texts).noneMatch(text -> text.matches("(?is).*\\b(the template|first attempt|this lesson)\\b.*"));
    }

    private static boolean isLongest(LessonBlock.Question question) {
        return question.wrong().stream()
                .allMatch(wrong -> wrong.say().length() < question.right().length());
    }

    @Test
    void theHashingFigureDrawsTheMap() {
        Lesson hashing = catalog.lessons().stream()
                .filter(each -> each.id().slug().text().equals("hashing"))
                .findFirst()
                .orElseThrow();
        assertThat(hashing.markdown()).contains("map: 8→0 [5→1] 12→2");
    }
}
