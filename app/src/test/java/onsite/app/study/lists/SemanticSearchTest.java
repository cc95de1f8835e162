package onsite.app.study.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import onsite.app.TestModels;
import onsite.app.study.lists.SemanticSearch.Similar;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SemanticSearchTest {
    private static final String TYPED = "climb a staircase";

    private static ExerciseInfo exercise(String slug, String name) {
        return new ExerciseInfo(
                ExerciseId.of(slug),
                name,
                List.of(),
                Difficulty.EASY,
                "",
                List.of(),
                List.of(),
                Duration.ofMinutes(20),
                Optional.empty(),
                "");
    }

    @Test
    void onlyTheBackgroundEmbedsExercisesAndOnlyOnce() {
        Queue<Runnable> background = new ArrayDeque<>();
        var search = new SemanticSearch(TestModels.models(), background::add);
        ExerciseInfo stairs = exercise("stairs", "Climbing stairs");
        var all = new SemanticSearch.Corpus(List.of(exercise("json", "JSON parser"), stairs), Optional.empty());

        assertThat(search.beside(List.of(), all, TYPED)).isEqualTo(new Similar(List.of(), true));
        background.remove().run();

        assertThat(search.beside(List.of(), all, TYPED)).isEqualTo(new Similar(List.of(stairs), false));
        assertThat(background).isEmpty();

        var more =
                new SemanticSearch.Corpus(List.of(stairs, exercise("steps", "Climb the staircase")), Optional.of(all));
        assertThat(search.beside(List.of(), more, TYPED)).isEqualTo(new Similar(List.of(stairs), true));
    }
}
