package onsite.app.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.exercises.coding.Judgements;
import onsite.concurrency.Interleaving;
import onsite.exercise.Evidence;
import onsite.exercise.Judgement;
import onsite.integration.IntegrationEvidence;
import onsite.integration.scenario.Transcript;
import onsite.labs.LabResult;
import onsite.labs.world.Replay;
import onsite.labs.world.Story;
import onsite.objectdesign.DesignEvidence;
import onsite.objectdesign.DesignReviewComment;
import onsite.sql.Exhibit;
import onsite.sql.SqlEvidence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EvidenceJsonTest {
    static Stream<Evidence> samples() {
        var table =
                new Exhibit(Exhibit.Kind.TABLE, "Yours", "", List.of("id"), List.of(List.of("1")), List.of("extra"));
        var row = new Transcript.Row(1, 0, false, "GET /items", "429", "", true, "");
        var played = new Transcript("retry", 9, List.of(row), "");
        var step = new Interleaving.Step("T1", 6, "hits++", "reads hits: 0", "hits", "0");
        var story = new LabResult.Shown(
                new Story(1, 7, List.of(), List.of(), List.of()),
                new Replay(
                        "Lost.",
                        9,
                        9,
                        0,
                        List.of("n1"),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()));
        var grade = new LabResult.Grade("Latency", "ms", 2.5, Optional.of(2.0));
        var comment = new DesignReviewComment("Lot.java", 3, "Encapsulation", "Copy it.", "   3 | a\n   4 | b");
        return Stream.of(
                new SqlEvidence(List.of(table)),
                new IntegrationEvidence(played, Optional.empty()),
                new IntegrationEvidence(played, Optional.of(played)),
                new Interleaving("Two hits", List.of(), List.of(step), List.of(), Optional.empty()),
                new LabResult.Passed(1, 1, List.of(grade), Optional.of(story)),
                new LabResult.Failed(1, 1, story, 0, true),
                new DesignEvidence(List.of(comment)),
                new DesignEvidence(List.of(), Optional.of("It's too long.")));
    }

    @Test
    void everyTypeHasASample() {
        assertThat(samples().<Class<?>>map(Evidence::getClass)).hasSameElementsAs(JudgementJson.EVIDENCE);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void evidenceIsReadAsItWasWritten(Evidence evidence) {
        Judgement judgement = Judgements.accepted().withEvidence(evidence);

        JsonNode json = JudgementJson.write(judgement);

        assertThat(json.at("/evidence/type").asText())
                .isEqualTo(evidence.getClass().getSimpleName());
        assertThat(JudgementJson.read(json).evidence()).contains(evidence);
        assertThat(JudgementJson.read(JudgementJson.text(judgement)).evidence()).contains(evidence);
    }
}
