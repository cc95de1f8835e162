package onsite.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.rubrics.Answer;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Finding;
import onsite.rubrics.Reader;
import onsite.rubrics.Reading;
import onsite.systemdesign.grading.DesignAnswers;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignInterviewer;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/// What must never happen, and what dodging a question gains.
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
                text, true, List.of(), Reply.of(Move.SPEAK, model).by("tiny"), ""));
    }

    /// The reader finds every criterion, except in the answer with this title.
    private Reading read(String failing) {
        List<Answer> answers = DesignAnswers.of(candidate.now());
        Reading reading = Reading.of(answers, Level.SENIOR);
        Map<Integer, Map<String, Finding>> findings = new HashMap<>();
        for (int i : reading.unread()) {
            var found = new Finding(!answers.get(i).title().equals(failing), "", "");
            findings.put(
                    i,
                    answers.get(i).type().rubric().criteria().stream()
                            .collect(Collectors.toMap(each -> each.id(), _ -> found)));
        }
        return reading.read(findings, new Reader(Reader.Delivery.CHAT, ""));
    }

    private static Optional<Grade> afterPassing(Reading reading) {
        return reading.answered(Collections.nCopies(reading.probes().size(), ""))
                .vote();
    }

    @Test
    void lazyPaymentsAreAskedAboutARetryAndThenGetANo() {
        explains(5);
        Reading reading = read("No double charge");
        assertThat(reading.probes().getFirst().question()).startsWith("A merchant sends a payment");
        assertThat(afterPassing(reading)).contains(Grade.NO);
    }

    @Test
    void theWrapUpOnlyAsksWhatNoDeepDiveHas() {
        assertThat(explains(5).heard()).startsWith("A merchant sends a payment");
        assertThat(explains(1).heard()).isEqualTo(DesignInterviewer.WRAP_UP);
        assertThat(candidate.now().tradeOffs()).isEmpty();
        assertThat(read("No double charge").probes())
                .noneMatch(each -> each.question().startsWith("A merchant"));
    }

    @Test
    void wordsFromAnywhereCountAndTheReaderGetsTheDrawing() {
        explains(5);
        Answer answer = DesignAnswers.of(candidate.now()).stream()
                .filter(each -> each.type() == AnswerType.DESIGN_INVARIANT)
                .findFirst()
                .orElseThrow();
        assertThat(String.join(" ", answer.words())).contains("POST /pay", "id PK", "in the background");
        assertThat(answer.context()).contains("App writes to DB. After the answer has gone out, App calls Bank.");
        assertThat(read("").vote()).contains(Grade.STRONG_YES);
    }

    @Test
    void wrappingUpEarlyLeavesTheOtherDeepDivesUnanswered() {
        explains(2).at(20).goes(DesignPhase.WRAP_UP).at(45).skips(1);
        assertThat(DesignAnswers.of(candidate.now()))
                .filteredOn(Answer::isBlank)
                .extracting(Answer::title)
                .containsExactly("Deep dive: growth", "Deep dive: crash", "Deep dive: books");
        assertThat(read("").probes()).hasSize(3);
        assertThat(afterPassing(read(""))).contains(Grade.NO);
    }

    @Test
    void deepDivesThatThereWasNoTimeForDontCount() {
        explains(2).at(44).goes(DesignPhase.WRAP_UP);
        assertThat(DesignAnswers.of(candidate.now()))
                .extracting(Answer::title)
                .contains("No charge without a record")
                .doesNotContain("Deep dive: crash", "Deep dive: books");
    }

    @ParameterizedTest
    @CsvSource({"What if that job crashes?, YES", "Shall we move on?, STRONG_YES"})
    void anIgnoredProbeIsDeclined(String question, Grade vote) {
        explains(4);
        replies("A job compares the books.", question).skips(1);
        assertThat(read("").vote()).contains(vote);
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
        DesignSession now = new Candidate(interview, "")
                .draws(drawing)
                .goes(DesignPhase.WRAP_UP)
                .skips(interview.notes().invariants().size())
                .now();
        assertThat(now.lines()).anyMatch(line -> line.words().contains(risk));
        assertThat(DesignAnswers.of(now)).anyMatch(answer -> answer.context().contains(risk));
    }
}
