package onsite.codebase.assisted.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.catalog.Diagnostics;
import onsite.codebase.assisted.AssistedCatalog;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.ProposedEdit;
import onsite.codebase.assisted.TestRun;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a round makes of edits, a model's replies and typed answers.
final class RoundInputTest {
    private static final AssistedExercise PAYOUTS = AssistedCatalog.read(
                    Path.of("../../content"), new Slug("payouts"), new Diagnostics())
            .orElseThrow();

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
            Optional<ProposedEdit> proposal = LlmProposalParser.proposal(PAYOUTS, reply);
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
