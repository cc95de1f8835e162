package onsite.app.platform.submissions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.ContractType;
import onsite.app.ExerciseContract;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.TerminalReport;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TerminalColors;
import onsite.exercise.ExerciseId;
import onsite.exercise.Verdict;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every exercise type shows its submissions alike, and hides earlier code during a mock round.
@Tag("slow")
final class SubmissionContractTest extends ExerciseContract {
    private static final String HIDDEN = "is hidden until you end the mock round";

    @ParameterizedTest
    @EnumSource
    void earlierCodeIsHiddenDuringARoundAndIntactAfterIt(ContractType type) throws Exception {
        ExerciseId exercise = fresh(type);
        ExerciseId stage = firstStage(exercise);
        String draft =
                "/api/v1/drafts/" + stage.shortText() + "/" + language(stage).id();
        save(draft, "my old version");
        save(draft, "my old draft");
        SubmissionId old = submit(stage, Verdict.ACCEPTED, "my old submission");
        SessionId round = startRound(type.round, exercise);
        String inRound = "?round=" + round;

        assertThat(page(exercise)).doesNotContain("my old").contains(HIDDEN, address(round));
        assertHiddenByARound(draft, draft + "/earlier", "/api/v1/submissions/" + old, "/submissions/" + old);
        if (type == ContractType.PROBLEM) {
            String code = ApiClient.body(exercise.shortText(), "python", "pass");
            ApiClient.assertProblem(api.post("/api/v1/recordings", code), 409, "off until you end the mock round");
            assertThat(page(exercise)).doesNotContain("step-bar");
        }
        assertThat(save(draft + inRound, "my first try")).doesNotContain("my old");
        save(draft + inRound, "my new draft");
        assertThat(page(exercise)).contains("my new draft");
        assertThat(get(draft + "/earlier" + inRound)).contains("my first try").doesNotContain("my old");
        assertThat(get("/submissions/" + submit(stage, Verdict.WRONG_ANSWER)))
                .contains("my attempt")
                .doesNotContain("my old", "/submissions/" + old);

        endRound(round);
        assertThat(get(draft)).contains("my old draft");
        assertThat(get(draft + "/earlier")).contains("my old version", "my new draft");
        assertThat(get("/submissions/" + old)).contains("my old submission");

        // The next round hides this one's code, until it counts as abandoned.
        SessionId next = startRound(type.round, exercise);
        assertHiddenByARound(draft + inRound);
        post(address(next) + "/pause");
        clock.pass(Duration.ofHours(3));
        assertThat(get(draft)).contains("my old draft");
        post(address(next) + "/resume");
        assertHiddenByARound(draft);
    }

    @ParameterizedTest
    @EnumSource
    void aSubmissionIsNotFoundBelowAnotherExercise(ContractType type) throws Exception {
        ExerciseId exercise = fresh(type);
        String submission = "/submissions/" + submit(firstStage(exercise), Verdict.ACCEPTED);

        assertThat(get(submission)).contains(exercises.name(exercise), "my attempt");
        for (ContractType other : ContractType.values()) {
            String address = ExerciseRegistry.address(other.original()) + submission;
            assertThat(api.get(address).statusCode()).as(address).isEqualTo(404);
        }
    }

    /// Problems have their own result page and terminal output.
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PROBLEM")
    void thePageAndTheTerminalShowTheSameReport(ContractType type) throws Exception {
        ExerciseId exercise = fresh(type);
        for (Verdict verdict : List.of(Verdict.WRONG_ANSWER, Verdict.JUDGE_ERROR, Verdict.ACCEPTED)) {
            SubmissionId id = submit(firstStage(exercise), verdict);
            StoredSubmission stored =
                    server.store().journal().history().find(id).orElseThrow();
            var graded = new GradedSubmission(
                    stored.submission(), stored.scope(), stored.judgement().orElseThrow(), Optional.empty());
            Report report = context.report(graded, content);
            List<String> lines = TerminalReport.lines(report, "The title", graded, TerminalColors.NONE);
            Document page = Jsoup.parse(get("/submissions/" + id));
            Element result = page.expectFirst("#result");
            boolean accepted = verdict == Verdict.ACCEPTED;

            assertThat(page.text()).contains("my attempt");
            for (String shown : List.of(result.text(), String.join("\n", lines))) {
                assertThat(shown).contains(report.badge().label(), report.summary());
                assertThat(shown.contains("wrong result")).as(shown).isEqualTo(!accepted);
                assertThat(shown.contains("Your manners")).as(shown).isEqualTo(type == ContractType.TOY);
            }
            assertThat(result.is(":has(.verdict.v-ac)")).as(result.html()).isEqualTo(accepted);
            assertThat(lines.getFirst().startsWith("✓")).as(lines.getFirst()).isEqualTo(accepted);
            assertThat(lines).allMatch(line -> line.length() <= Terminal.WIDTH);
        }
    }

    private void assertHiddenByARound(String... addresses) throws Exception {
        for (String address : addresses) {
            HttpResponse<String> response = api.get(address);
            assertThat(response.statusCode()).as(address).isEqualTo(409);
            assertThat(response.body()).contains(HIDDEN).doesNotContain("my old");
        }
    }

    /// Saves a draft as a new tab would, so the text that it replaces becomes an earlier version.
    private String save(String draft, String source) throws Exception {
        var body = JsonNodeFactory.instance
                .objectNode()
                .put("source", source)
                .put("writer", source)
                .put("edit", 1);
        HttpResponse<String> response = api.send(api.to(draft)
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(body.toString())));
        assertThat(response.statusCode()).as(draft).isEqualTo(200);
        return response.body();
    }
}
