package onsite.app.assisted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import onsite.app.TestContent;
import onsite.app.TestModels;
import onsite.app.editor.MultiFileDiff;
import onsite.codebase.assisted.AssistedCatalog;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.Proposal;
import onsite.codebase.assisted.TestRun;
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
            for (Proposal wrong : exercise.proposals()) {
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
            assertThat(RequestClassifier.task(typed, exercise, 3, Optional.empty()))
                    .as("%s", exercise.slug())
                    .contains("load");
        }
    }

    @Test
    void statingARuleGetsAChangeRatherThanATest() {
        AssistedExercise invoices = CONTENT.find(new Slug("invoices")).orElseThrow();
        String typed = "the period must return to the 31st after February";
        assertThat(RequestClassifier.task(typed, invoices, 1, Optional.empty())).contains("short months");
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
                        String found = RequestClassifier.task((String) typed, exercise, number, embedder)
                                .orElse("nothing");
                        boolean next = found.equals(RequestClassifier.FIX)
                                && single
                                && !List.of("nothing", Proposal.TEST).contains(task.getKey());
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

    @Test
    void anyEditSurvivesTheLog() {
        var random = new Random(1);
        SortedMap<String, String> before = new TreeMap<>();
        for (int i = 0; i < 3000; i++) {
            var after = new TreeMap<String, String>();
            for (int file = random.nextInt(3); file > 0; file--) {
                after.put("f" + random.nextInt(3), text(random, "a", "a", "1,", "\n", "😀", "😁"));
            }
            var stored = new TreeMap<>(FileDeltas.between(before, after));
            stored.replaceAll((_, text) -> new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8));
            assertThat(FileDeltas.apply(before, stored)).isEqualTo(after);
            before = after;
        }
    }

    private static String text(Random random, String... parts) {
        var text = new StringBuilder();
        for (int i = random.nextInt(8); i > 0; i--) {
            text.append(parts[random.nextInt(parts.length)]);
        }
        return text.toString();
    }

    @Test
    void noReplyOfAModelChangesAFileThatIsNotTheCandidates() {
        var random = new Random(2);
        String block = "\n<<<<<<< SEARCH\n=======\nx\n>>>>>>> REPLACE\n";
        int proposals = 0;
        for (int i = 0; i < 3000; i++) {
            String reply = text(
                    random,
                    block,
                    block,
                    "FILE: Ledger.java",
                    "FILE: Tests.java",
                    "FILE: Check.java",
                    "FILE: Hidden1.java",
                    "FILE: ../x/Bank.java",
                    "\n```java",
                    "\n=======\n");
            Optional<Proposal> proposal = ModelReplyParser.proposal(PAYOUTS, reply);
            proposals += proposal.isPresent() ? 1 : 0;
            proposal.ifPresent(it -> assertThat(it.applyTo(PAYOUTS.starter()).keySet())
                    .isEqualTo(PAYOUTS.starter().keySet()));
        }
        assertThat(proposals).isGreaterThan(50);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1501|1501|true",
                "1501|1,501 cents|true",
                "1501|15.01|false",
                "1501|1501 or 1500|false",
                "2|2 or three|false",
                "2|-2|false",
                "True|true|true",
                "open|\"Open\"|true"
            })
    void anAnswerIsReadAsPeopleWriteIt(String returned, String said, boolean right) {
        var actual = new TestRun.Result(TestRun.Source.VISIBLE, "question", true, returned, "");
        assertThat(new AssistedScore.Answer(PAYOUTS.about().questions().getFirst(), said, actual).isRight())
                .isEqualTo(right);
    }
}
