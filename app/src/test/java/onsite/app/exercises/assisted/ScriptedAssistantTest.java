package onsite.app.exercises.assisted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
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
import onsite.localmodels.models.Embedder;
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
        assertThat(understood(Optional.empty())).isGreaterThan(0.7);
        assertThat(unrelatedProposals(Optional.empty())).isLessThan(0.01);
    }

    @Test
    @Tag("slow")
    void theModelUnderstandsMoreRequests() throws IOException {
        assertThat(understood(TestModels.models().embedder())).isGreaterThan(0.75);
        assertThat(unrelatedProposals(TestModels.models().embedder())).isLessThan(0.01);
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
    void statingARuleGetsAChangeOrTheListButNeverATest() {
        AssistedExercise invoices = CONTENT.find(new Slug("invoices")).orElseThrow();
        String typed = "the period must return to the 31st after February";
        assertThat(AssistantRequestClassifier.task(typed, invoices, 1, Optional.empty()))
                .isEmpty();
        assertThat(AssistantRequestClassifier.task(
                        "billing should not crash in short months", invoices, 1, Optional.empty()))
                .contains("short months");
    }

    @Test
    void everyTaskHasOnePreparedRequestThatFavorsNoProposal() {
        for (AssistedExercise exercise : CONTENT.all()) {
            for (int stage = 1; stage <= exercise.stages(); stage++) {
                int current = stage;
                Map<String, String> requests = AssistantRequestClassifier.prepared(exercise, stage);
                List<ProposedEdit> changes = exercise.proposals().stream()
                        .filter(each -> each.stage() == current && !each.isTest())
                        .toList();
                assertThat(requests.values())
                        .doesNotHaveDuplicates()
                        .containsAll(changes.stream().map(ProposedEdit::task).toList());
                requests.forEach((request, task) -> {
                    assertThat(AssistantRequestClassifier.task(request, exercise, current, Optional.empty()))
                            .contains(task);
                    assertThat(changes.stream()
                                    .filter(each -> each.task().equals(task))
                                    .map(each -> each.asks().contains(request)
                                            || each.title().equals(request))
                                    .distinct())
                            .as(request)
                            .hasSizeLessThan(2);
                });
            }
        }
    }

    /// The share of everyday requests, at every stage of every exercise, that get a proposal though none fits.
    private static double unrelatedProposals(Optional<Embedder> embedder) {
        List<String> requests = """
                add logging
                add comments to this file
                rename the variables
                refactor this into smaller methods
                remove the unused imports
                where should I start?
                which file is the entry point
                summarize the README
                undo that
                is my code correct?
                add input validation
                add type hints
                format the code
                store everything in a database
                add a command line interface
                why did you change that
                print the values so I can debug
                how much time do I have left
                delete the dead code
                add error handling everywhere
                thanks
                please
                show me the data model
                translate the messages to German
                export the results as CSV
                send an email to the admin every week
                perform a security review
                read the settings from a config file
                what are the requirements
                add a counter for monitoring
                """.lines().toList();
        List<Boolean> proposed = CONTENT.all().stream()
                .flatMap(exercise -> IntStream.rangeClosed(1, exercise.stages())
                        .boxed()
                        .flatMap(stage -> requests.stream()
                                .map(typed -> AssistantRequestClassifier.task(typed, exercise, stage, embedder)
                                        .isPresent())))
                .toList();
        int wrong = Collections.frequency(proposed, true);
        System.out.printf("%s of %s unrelated requests got a proposal%n", wrong, proposed.size());
        return (double) wrong / proposed.size();
    }

    /// The share of all `requests.yaml` that finds its task, or rightly none. None may find another task.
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
                            assertThat(found).as("%s", typed).isIn("nothing", AssistantRequestClassifier.FIX);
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
