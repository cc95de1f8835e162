package onsite.app.study.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ContractType;
import onsite.app.ExerciseContract;
import onsite.app.platform.practice.ExercisesOfType;
import onsite.app.platform.store.SessionId;
import onsite.coach.loop.InterviewSkillArea;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Lists, search and Progress know every exercise type. The tests of Progress come first, because any practice counts
/// as a try.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class ProgressContractTest extends ExerciseContract {

    /// Only a type with a `EditorAdapter` has its own submission pages. Problems use the general ones.
    @Test
    void everyTypeWithAnEditorHasACase() {
        Stream<String> kinds = registered.stream()
                .filter(each -> each.showsSubmissions() || each.kind().equals(ExerciseId.PROBLEM))
                .map(ExercisesOfType::kind);

        assertThat(Stream.of(ContractType.values()).map(type -> type.original().kind()))
                .as("Every type with a EditorAdapter needs a constant in ContractType")
                .containsExactlyInAnyOrderElementsOf(kinds.toList());
    }

    @Test
    @Order(1)
    void progressCountsAQuestionFromAnUngradedRound() throws Exception {
        ExerciseId question = ExerciseId.question(new Slug("led-a-project"));
        assertThat(readiness(get("/progress"), InterviewSkillArea.BEHAVIORAL)).contains("Not tried yet");

        SessionId round = startRound(RoundType.BEHAVIORAL, question);
        post(address(round) + "/notes", Map.of("item", "0", "text", "I led our move to a new database."));
        assertThat(endRound(round)).isEqualTo("Not graded");

        assertThat(isListedAsDone(question)).isTrue();
        assertTried(InterviewSkillArea.BEHAVIORAL);
    }

    @ParameterizedTest
    @EnumSource
    @Order(2)
    void progressCountsWhatTheListShowsAsDone(ContractType type) throws Exception {
        ExerciseId exercise = type.original();
        assertThat(isListedAsDone(exercise)).isFalse();

        endRound(startRound(type.round, exercise));
        assertThat(isListedAsDone(exercise)).as("after merely being asked").isFalse();

        solve(exercise);
        assertThat(isListedAsDone(exercise)).isTrue();
        assertTried(InterviewSkillArea.of(type.round));
    }

    @ParameterizedTest
    @EnumSource
    void searchFindsItAndItsListShowsIt(ContractType type) throws Exception {
        String name = exercises.name(type.original());
        String results = get("/search?q=" + URLEncoder.encode(name, StandardCharsets.UTF_8));

        assertThat(results).contains(link(type.original()));
        assertThat(list(type.original())).contains(link(type.original()), name);
    }

    private String readiness(String progress, InterviewSkillArea discipline) {
        return first(">" + discipline.label() + "</a> <small>(.*?)</li>", progress);
    }

    private void assertTried(InterviewSkillArea discipline) throws Exception {
        String progress = get("/progress");
        assertThat(readiness(progress, discipline)).doesNotContain("Not tried yet");
        assertThat(first("id=\"ready\">(.*?)</h1>", progress).replace("&#39;", "'"))
                .doesNotContainIgnoringCase("You haven't tried " + discipline.label());
    }
}
