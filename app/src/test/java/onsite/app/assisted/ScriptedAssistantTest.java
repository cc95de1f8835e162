package onsite.app.assisted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.app.TestContent;
import onsite.app.TestModels;
import onsite.codebase.assisted.AssistedCatalog;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.ProposedEdit;
import onsite.codebase.diff.MultiFileDiff;
import onsite.exercise.Slug;
import onsite.listening.models.Embedder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/// The parts of a round that run no program, with the real content.
final class ScriptedAssistantTest {
    private static final AssistedCatalog CONTENT = AssistedCatalog.read(TestContent.ALL);
    private static final AssistedExercise PAYOUTS =
            CONTENT.find(new Slug("payouts")).orElseThrow();

    @Test
    void everyWrongProposalShowsALineToBlame() {
        assertThat(CONTENT.diagnostics()).isEmpty();
        for (AssistedExercise exercise : CONTENT.all()) {
            for (ProposedEdit wrong : exercise.proposals()) {
                Map<String, String> before = exercise.solved(wrong.stage() - 1);
                assertThat(MultiFileDiff.between(before, wrong.applyTo(before)).files().stream()
                                .flatMap(file -> file.diff().rows().stream())
                                .anyMatch(row -> wrong.blames(row.text())))
                        .as("%s in %s", wrong.id(), exercise.slug())
                        .isEqualTo(!wrong.isRight());
            }
        }
    }

    @Test
    void aRightProposalComesFirstHalfOfTheTime() {
        long right = IntStream.range(0, 1000)
                .mapToObj(seed -> ScriptedAssistant.inOrder(PAYOUTS, "split", 2, "" + seed))
                .filter(all -> all.size() == 3 && all.getFirst().isRight())
                .count();
        assertThat(right).isBetween(450L, 550L);
    }

    @Test
    void wordsAloneUnderstandMostRequests() throws IOException {
        assertThat(understood(Optional.empty())).isGreaterThan(0.8);
    }

    @Test
    @Tag("slow")
    void theModelUnderstandsNearlyAllRequests() throws IOException {
        assertThat(understood(TestModels.models().embedder())).isGreaterThan(0.9);
    }

    @ParameterizedTest
    @CsvSource({"make it faster", "Make it scale", "optimize this", "it's too slow", "speed it up"})
    void askingForSpeedInTheLastStageGetsAProposal(String typed) {
        for (AssistedExercise exercise : CONTENT.all()) {
            assertThat(AssistantRequestClassifier.task(typed, exercise, 3, Optional.empty()))
                    .as("%s", exercise.slug())
                    .contains("load");
        }
    }

    @Test
    void statingARuleGetsAChangeRatherThanATest() {
        AssistedExercise invoices = CONTENT.find(new Slug("invoices")).orElseThrow();
        String typed = "the period must return to the 31st after February";
        assertThat(AssistantRequestClassifier.task(typed, invoices, 1, Optional.empty()))
                .contains("short months");
    }

    /// The share of all `requests.yaml` that finds its task, or rightly none.
    private static double understood(Optional<Embedder> embedder) throws IOException {
        var missed = new ArrayList<String>();
        int all = 0;
        for (AssistedExercise exercise : CONTENT.all()) {
            Path file = TestContent.ALL.resolve("assisted/" + exercise.slug() + "/requests.yaml");
            String text = Files.exists(file) ? Files.readString(file) : "{}";
            Map<?, ?> stages = new Yaml().load(text);
            for (var stage : stages.entrySet()) {
                int number = (Integer) stage.getKey();
                Map<?, ?> tasks = (Map<?, ?>) stage.getValue();
                boolean single = exercise.reference().stream()
                                .filter(it -> it.stage() == number)
                                .count()
                        == 1;
                for (var task : tasks.entrySet()) {
                    for (Object typed : (List<?>) task.getValue()) {
                        String found = AssistantRequestClassifier.task((String) typed, exercise, number, embedder)
                                .orElse("nothing");
                        boolean next = found.equals(AssistantRequestClassifier.FIX)
                                && single
                                && !List.of("nothing", ProposedEdit.TEST).contains(task.getKey());
                        all++;
                        if (!found.equals(task.getKey()) && !next) {
                            missed.add(typed + " -> " + found);
                        }
                    }
                }
            }
        }
        System.out.printf("%s of %s requests; missed: %s%n", all - missed.size(), all, missed);
        return 1 - (double) missed.size() / all;
    }
}
