package onsite.systemdesign;

import static onsite.systemdesign.Facts.facts;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import onsite.debrief.Fact;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignInterviewer;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/// What must never happen.
@Tag("slow")
class InvariantTest {
    private static final String LAZY = """
            components:
              app: {kind: service, machines: 12, calls: [{to: db}, {to: bank, wait: false, for: pay}]}
              db: {kind: database, machines: 2}
              bank: {kind: external}
            """;

    private final Candidate candidate = new Candidate("payment-processing", "")
            .prepares()
            .draws(LAZY)
            .does(new DesignEvent.Note(
                    "POST /pay {amount as float, card token} returns id",
                    "payments(id PK, merchant, amount float, status)"))
            .goes(DesignPhase.DEEP_DIVE);

    private Candidate explains(int dives) {
        for (int i = 0; i < dives; i++) {
            replies("It waits in the background.", "Okay.").skips(1);
        }
        return candidate;
    }

    private Candidate replies(String text, String model) {
        return candidate.does(new DesignEvent.Talk(
                text, true, List.of(), Reply.of(Move.SPEAK, model).by("tiny"), "", false));
    }

    @Test
    void theWrapUpOnlyAsksWhatNoDeepDiveHas() {
        assertThat(explains(5).heard()).startsWith("A merchant sends a payment");
        assertThat(explains(1).heard()).isEqualTo(DesignInterviewer.WRAP_UP);
        assertThat(candidate.now().tradeOffs()).isEmpty();
    }

    @Test
    void theGraderGetsTheInvariantsButNoGuessedRoute() {
        DesignMeasurement result = candidate.ends();
        assertThat(result.task()).contains("No double charge: ", "No charge without a record: ");
        assertThat(facts(result, "Routes, as read back to you")).isEmpty();
    }

    private static List<String> risks(DesignInterview interview, String drawing) {
        DesignSession now = new Candidate(interview, "").draws(drawing).now();
        return now.invariants().stream()
                .flatMap(each -> each.risk(now).stream())
                .toList();
    }

    @Test
    void everyDesignHasInvariantsThatSoundDrawingsKeep() throws IOException {
        Map<String, Object> textbook =
                new Yaml().load(Files.readString(Path.of("src/test/resources/designs/textbook.yaml")));
        assertThat(Candidate.ALL.interviews().values()).isNotEmpty().allSatisfy(interview -> {
            assertThat(interview.notes().invariants()).hasSizeBetween(1, 3);
            assertThat(risks(interview, interview.reference().text())).isEmpty();
        });
        textbook.forEach((system, parts) -> assertThat(
                        risks(Candidate.interview(system), new Yaml().dump(Map.of("components", parts))))
                .as(system)
                .isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            payment-processing | [api] | [{to: workers, for: pay, wait: false}, api] | Workers can call Provider before any database
            crypto-wallet | ledger, for: withdraw | ledger, for: withdraw, required: false | without an answer from Ledger
            crypto-exchange | accounts, for: order} | accounts, for: order, required: false}, {to: log, for: order} | without an answer from Accounts
            event-pipeline | {to: counts, key: true} | counts | Counters writes to Counts every time
            nearby-drivers | share: 0.01} | share: 0.01}, grid | also waits for Archive
            webhook-delivery | timeout: 10s | timeout: 2s | gives up on Merchants after 2 s
            """)
    void theInterviewerAsksAboutAnUnsoundDrawing(String system, String sound, String unsound, String risk) {
        DesignInterview interview = Candidate.interview(system);
        String drawing = interview
                .reference()
                .text()
                .replace(sound, unsound.replace("}, {", "}\n      - {"))
                .replace("[log]", "[{to: log, key: true}]");
        Candidate asked = new Candidate(interview, "")
                .draws(drawing)
                .goes(DesignPhase.WRAP_UP)
                .skips(interview.notes().invariants().size());
        assertThat(asked.now().lines()).anyMatch(line -> line.words().contains(risk));
        assertThat(facts(asked.ends(), "Risk"))
                .allMatch(Fact::assumed)
                .anyMatch(it -> it.text().contains(risk));
    }
}
