package onsite.app.study.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ContractType;
import onsite.app.ExerciseContract;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.store.SessionId;
import onsite.coach.loop.RoundKind;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Lists, search and Progress know every exercise type.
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
    void progressCountsAQuestionFromAnUngradedRound() throws Exception {
        ExerciseId question = ExerciseId.question(new Slug("led-a-project"));
        assertThat(readiness(get("/progress"), RoundType.BEHAVIORAL)).contains("Not tried yet");

        SessionId round = startRound(RoundType.BEHAVIORAL, question);
        post(address(round) + "/notes", Map.of("item", "0", "text", "I led our move to a new database."));
        assertThat(endRound(round)).startsWith("Not graded yet.");

        assertThat(isListedAsDone(question)).isTrue();
        assertTried(RoundType.BEHAVIORAL);
    }

    @ParameterizedTest
    @EnumSource
    void progressCountsWhatTheListShowsAsDone(ContractType type) throws Exception {
        ExerciseId exercise = type.original();
        assertThat(isListedAsDone(exercise)).isFalse();

        endRound(startRound(type.round, exercise));
        assertThat(isListedAsDone(exercise)).as("after merely being asked").isFalse();

        solve(exercise);
        assertThat(isListedAsDone(exercise)).isTrue();
        assertTried(type.round);
        assertThat(readiness(get("/progress"), type.round)).contains("Practice: ");
    }

    @ParameterizedTest
    @EnumSource
    void searchFindsItAndItsListShowsIt(ContractType type) throws Exception {
        String name = exercises.name(type.original());
        String results = get("/search?q=" + URLEncoder.encode(name, StandardCharsets.UTF_8));
        Document list = Jsoup.parse(list(type.original()));

        assertThat(Jsoup.parse(results).select(link(type.original()))).isNotEmpty();
        assertThat(list.select(link(type.original()))).isNotEmpty();
        assertThat(list.text()).contains(name);
    }

    private String readiness(String progress, RoundType type) {
        return Jsoup.parse(progress).select(".readiness > li").stream()
                .filter(row ->
                        row.select(".name").text().equals(RoundKind.of(type).label()))
                .findFirst()
                .orElseThrow()
                .text();
    }

    private void assertTried(RoundType type) throws Exception {
        String progress = get("/progress");
        assertThat(readiness(progress, type)).doesNotContain("Not tried yet");
        assertThat(Jsoup.parse(progress).expectFirst("#ready").text())
                .doesNotContain("Do a mock round to see where you stand");
    }
}
