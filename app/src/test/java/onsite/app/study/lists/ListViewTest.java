package onsite.app.study.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import onsite.app.platform.html.ExerciseThumbnail;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.ReviewDates;
import onsite.app.platform.problemlists.SubmissionProgress;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.PracticeArea;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.web.Paging;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;

class ListViewTest {
    private static ExerciseInfo exercise(int number) {
        return new ExerciseInfo(
                new ExerciseId("toy", new Slug("toy-" + number)),
                "Toy " + number,
                List.of(),
                number == 0 ? Difficulty.HARD : Difficulty.EASY,
                number < 2 ? "First" : number < 4 ? "Second" : "Third",
                List.of(),
                List.of(),
                Duration.ofMinutes(20),
                Optional.empty(),
                "");
    }

    /// The first chapter is done, and the next step is in the second.
    private static ListView list(int size) {
        List<ExerciseInfo> toys =
                IntStream.range(0, size).mapToObj(ListViewTest::exercise).toList();
        var remembered = new PracticeSnapshot(
                Map.of(),
                Set.of(exercise(0).id(), exercise(1).id()),
                new TreeMap<>(),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                List.of(),
                Map.of());
        var next = new Recommendation(
                Optional.of(exercise(2).id()),
                "Toy 2",
                "",
                ExerciseThumbnail.named("toy"),
                20,
                "",
                "Start",
                "/toy/toy-2",
                Optional.empty(),
                false);
        var area = new PracticeArea(List.of(new ExercisesOfType(
                "toy", "Toys", () -> toys, PracticeMenuPlacement.of("Toys", 60, "/practice/toy", "Play with toys."))));
        var progress = new ExerciseProgress(
                remembered,
                SubmissionProgress.of(List.of()),
                Optional.empty(),
                Set.of(),
                new ReviewDates(Optional.empty(), ZoneOffset.UTC, Instant.EPOCH));
        return new ListViewBuilder(area, progress, Map.of(), new Paging(_ -> Optional.empty()))
                .build(area.chapters(), Optional.of(next), Optional.empty(), 0, Optional.empty());
    }

    @Test
    void twentyExercisesShowPicturesAndFoldFinishedChapters() {
        ListView list = list(20);

        assertThat(list.pictures()).isTrue();
        assertThat(list.chapters().items()).extracting(ListView.Chapter::open).containsExactly(false, true, true);
    }

    @Test
    void thePictureInThePanelIsNotShownAgain() {
        assertThat(list(20).chapters().items().get(1).page().items())
                .extracting(ExerciseListItem::address)
                .containsExactly("/toy/toy-3");
    }

    @Test
    void moreExercisesShowRowsAndOpenOnlyTheChapterOfTheNextStep() {
        ListView list = list(21);

        assertThat(list.pictures()).isFalse();
        assertThat(list.chapters().items()).extracting(ListView.Chapter::open).containsExactly(false, true, false);
        assertThat(list.chapters().items().get(1).page().items())
                .extracting(item -> item.next().isPresent())
                .containsExactly(true, false);
    }

    @Test
    void chaptersBeginWithTheEasiestAndShowNoZeros() {
        ListView list = list(21);

        assertThat(list.chapters().items().getFirst().page().items())
                .extracting(ExerciseListItem::address)
                .containsExactly("/toy/toy-1", "/toy/toy-0");
        assertThat(list.chapters().items()).extracting(ListView.Chapter::tally).containsExactly("2 of 2", "2", "17");
    }
}
