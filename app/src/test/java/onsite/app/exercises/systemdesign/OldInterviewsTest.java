package onsite.app.exercises.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import onsite.app.OldRows;
import onsite.app.TestContent;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.RecordJson;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionScore;
import onsite.coach.session.TimedEvent;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.interviewer.Line;
import onsite.migrations.Exercises;
import onsite.migrations.Migrations;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignInterviewCatalog;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ScaleRandomizer;
import onsite.systemdesign.WalkthroughQuiz;
import onsite.systemdesign.estimates.EstimateGrader;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.session.DesignInterviewer;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Interviews from before format 228 keep what the interviewer said, and the score that their rules gave.
@Tag("slow")
class OldInterviewsTest {
    private static final String SHORTENER = "url-shortener";
    private static final String PAYMENTS = "payment-processing";
    private static final String DESIGN = """
        components:
          service: {kind: service, machines: 6, calls: [cache]}
          cache: {kind: cache, machines: 3, misses: [db]}
          db: {kind: database, machines: 2}
        """;

    /// The first two formats that had a reader.
    private static final Map<String, String> FORMAT_226 = Map.of("groundwork", "yes", "reader", "yes");
    private static final Map<String, String> FORMAT_227 =
            Map.of("groundwork", "yes", "reader", "yes", "conversation", "yes");

    private static final DesignInterviewCatalog DESIGNS = DesignInterviewCatalog.read(TestContent.ALL);
    private static final Migrations MIGRATIONS = new Migrations(new Exercises() {
        @Override
        public Optional<DesignInterview> design(Slug slug) {
            return Optional.ofNullable(DESIGNS.interviews().get(slug));
        }
    });

    @TempDir
    private static Path home;

    private static final Random IDS = new Random(1);

    /// @param score empty if it isn't over
    private record Converted(DesignSession session, Optional<SessionScore> score) {
        List<String> lines() {
            return session.lines().stream().map(Line::words).toList();
        }

        /// The interviewer's replies to the candidate's messages.
        List<String> replies() {
            return session.lines().stream()
                    .filter(line -> line.speaker() == Line.Speaker.INTERVIEWER)
                    .skip(1)
                    .map(Line::words)
                    .toList();
        }
    }

    /// Collects the events of a senior's interview, as their fields.
    private static final class Old {

        private final DesignInterview interview;
        private final ScaleParameters scale;
        private final List<TimedEvent<Map<String, String>>> events = new ArrayList<>();
        private Instant now = Instant.EPOCH;
        private String drawing = "";

        Old(String design, Map<String, String> rules) {
            interview = MIGRATIONS.exercises().design(new Slug(design)).orElseThrow();
            scale = usualScale();
            Map<String, String> begin = new HashMap<>(rules);
            begin.putAll(Map.of("design", design, "level", "senior", "numbers", ScaleRandomizer.text(scale)));
            does("begin", begin);
        }

        private ScaleParameters usualScale() {
            double load = interview.load(interview.scale(Level.SENIOR));
            return ScaleRandomizer.all(interview, Level.SENIOR).stream()
                    .filter(each -> interview.load(each) == load)
                    .findFirst()
                    .orElseThrow();
        }

        Old does(String kind, Map<String, String> fields) {
            Map<String, String> event = new HashMap<>(fields);
            event.put("do", kind);
            events.add(new TimedEvent<>(event, now));
            return this;
        }

        Old asks(String fact) {
            return does("say", Map.of("text", "?", "facts", fact));
        }

        Old estimates(String id, String text) {
            return does("estimate", Map.of("id", id, "text", text));
        }

        Old goes(String step) {
            return does("go", Map.of("step", step));
        }

        Old draws(String text) {
            drawing = text;
            return does("draw", Map.of("text", text));
        }

        Old drawsTheReference() {
            return draws(ReferenceDesign.of(interview, scale).text());
        }

        /// Asks for every fact, and gets every estimate right.
        Old prepares() {
            interview.facts().forEach(fact -> asks(fact.id()));
            EstimateGrader.ofTexts(interview, scale, Map.of())
                    .forEach(grade -> estimates(grade.estimate().id(), grade.calculation()));
            return this;
        }

        /// Answers the first questions of the quiz, of which so many are right.
        Old chooses(int questions, int right) {
            for (int i = 0; i < questions; i++) {
                WalkthroughQuiz.Question question = interview.walkthrough().get(i);
                does(
                        "choose",
                        i < right
                                ? Map.of("id", question.id(), "text", question.right(), "right", "yes")
                                : Map.of(
                                        "id",
                                        question.id(),
                                        "text",
                                        question.wrong().getFirst().say()));
            }
            return this;
        }

        Old runs(String dive, SimulationOutcome outcome) {
            return does(
                    "run",
                    Map.of(
                            "dive",
                            dive,
                            "outcome",
                            RecordJson.write(outcome),
                            "errors",
                            "0",
                            "latency",
                            "30",
                            "freshness",
                            "1"));
        }

        Old runsFaults() {
            var simulator = new DesignSimulator(interview, scale, ReferenceDesign.read(drawing, interview, scale));
            interview.faults().forEach(dive -> runs(dive.id(), simulator.run(dive)));
            return this;
        }

        Converted ends() {
            now = Instant.EPOCH.plus(Duration.ofMinutes(40));
            return does("end", Map.of()).converted();
        }

        SessionScore score() {
            return ends().score().orElseThrow();
        }

        Converted converted() {
            SubmissionId id = SubmissionId.next(Instant.EPOCH, IDS);
            try (Store store = Store.open(home.resolve(id.text() + ".db"))) {
                Journal journal = store.journal();
                var rows = new OldRows(journal);
                events.forEach(each -> rows.addFields("design-interview", id.text(), each.event(), each.at()));
                rows.convert(MIGRATIONS);
                return new Converted(
                        new DesignSession(
                                interview,
                                new SessionEventLog<>(journal, DesignEntries.KIND)
                                        .find(id)
                                        .orElseThrow()
                                        .events(),
                                journal.entries(RoundEntries.LINES).all("design/" + id.text()).stream()
                                        .findFirst()
                                        .orElseThrow()
                                        .body()),
                        journal.entries(RoundEntries.SESSION_SCORE).all(id.text()).stream()
                                .findFirst()
                                .map(JournalEntry::body));
            }
        }
    }

    /// Before format 226, a quiz stood in for the reader.
    private static Old inTheQuiz() {
        String questions = new Old(SHORTENER, Map.of())
                .interview.walkthrough().stream()
                        .map(WalkthroughQuiz.Question::id)
                        .collect(Collectors.joining(" "));
        return new Old(SHORTENER, Map.of("groundwork", "yes", "walkthrough", questions))
                .prepares()
                .drawsTheReference()
                .goes("deep-dive");
    }

    private static ScoreRow row(SessionScore score, String name) {
        return score.rows().stream()
                .filter(row -> row.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static boolean designCounts(SessionScore score) {
        return score.rows().size() > 1;
    }

    @Test
    void aLoadThatIsFarOffGotAnotherLook() {
        Old old = new Old(SHORTENER, FORMAT_226)
                .estimates("requests", "3M / 86400 * 2")
                .goes("design");
        Converted first = old.converted();
        assertThat(first.session().step()).isEqualTo(DesignPhase.ESTIMATE);
        assertThat(first.lines()).endsWith("Before you draw: 69.4/s looks far too low to me. Take another look.");

        assertThat(old.estimates("requests", "1+1 = 6944/s")
                        .draws(DESIGN)
                        .converted()
                        .lines()
                        .getLast())
                .contains("3 million new links a day", "twice the average");
        assertThat(old.estimates("requests", "~7k rps")
                        .goes("design")
                        .converted()
                        .lines())
                .endsWith("Before you draw: I also need “Storage for 5 years” or “Codes used in 5 years”.");

        Converted last = old.estimates("codes", "3M * 365 * 5").goes("design").ends();
        assertThat(last.session().step()).isEqualTo(DesignPhase.DESIGN);
        assertThat(last.score().orElseThrow()).matches(OldInterviewsTest::designCounts);
    }

    @Test
    void whoeverInsistedOnAWrongLoadCouldDrawButItDidntCount() {
        Old old = new Old(SHORTENER, FORMAT_226)
                .estimates("requests", "70/s")
                .goes("design")
                .goes("design")
                .goes("design");
        assertThat(old.converted().session().step()).isEqualTo(DesignPhase.DESIGN);

        SessionScore score = old.draws(DESIGN).estimates("requests", "7000/s").score();

        assertThat(designCounts(score)).isFalse();
        assertThat(score.rows().getFirst().measured())
                .startsWith(
                        "Requests at peak: you wrote 70/s, which is far off.\n3M × 100 ÷ 86,400 × 2 + 3M ÷ 86,400 × 2 = 7,014/s");
    }

    @ParameterizedTest
    @ValueSource(ints = {70, 3500, 5000, 900_000})
    void aGuessGotNoHintAboutWhereTheAnswerIs(int guess) {
        List<String> lines = new Old(SHORTENER, FORMAT_226)
                .estimates("requests", guess + " * 1")
                .goes("design")
                .converted()
                .lines();

        assertThat(lines).hasSize(2);
        assertThat(lines.getLast()).startsWith("Before you draw: How did you get");
    }

    @Test
    void anInterviewerWhoNeverAskedForCalculationsAcceptedALoadThatIsClose() {
        Old old = new Old(SHORTENER, Map.of()).estimates("requests", "6000").goes("design");

        assertThat(old.converted().session().step()).isEqualTo(DesignPhase.DESIGN);
        assertThat(old.draws(DESIGN).score()).matches(OldInterviewsTest::designCounts);
    }

    @Test
    void questionsAndEstimatesAfterTheDrawingEarnedNothing() {
        SessionScore score = new Old(SHORTENER, FORMAT_226)
                .estimates("requests", "7000")
                .estimates("codes", "3M * 1825")
                .draws(DESIGN)
                .prepares()
                .score();

        assertThat(row(score, "Questions").points()).isZero();
        assertThat(row(score, "Estimates").points()).isEqualTo(2);
        assertThat(row(score, "Estimates").measured()).contains("3M × 500 B × 1,825 = 2.74 TB");
    }

    @Test
    void theSameDrawingOnlyCountedForSomebodyWhoKnewHowItWorks() {
        SessionScore guessed = inTheQuiz().chooses(6, 3).runsFaults().score();
        assertThat(guessed.points()).isEqualTo(3);
        assertThat(guessed.headline()).containsExactly("You drew the parts, but couldn't explain how they work.");

        SessionScore shaky = inTheQuiz().chooses(6, 4).runsFaults().score();
        assertThat(shaky.points()).isGreaterThanOrEqualTo(18);
        assertThat(shaky.vote()).contains(Grade.YES);
        assertThat(shaky.why()).contains("at most one wrong answer");
        assertThat(inTheQuiz().chooses(6, 5).runsFaults().score().vote()).contains(Grade.STRONG_YES);
    }

    @Test
    void skippingTheQuizDidNotGetAroundIt() {
        SessionScore score = inTheQuiz().does("next", Map.of()).goes("wrap-up").score();

        assertThat(score.points()).isEqualTo(3);
        assertThat(score.headline()).containsExactly("You ended before explaining how your design works.");
    }

    @Test
    void aWrongAnswerHeardWhatGoesWrongAndCouldNotBeTakenBack() {
        Old old = inTheQuiz().chooses(6, 0);
        assertThat(old.converted().lines()).anyMatch(line -> line.startsWith("A click only has the code"));

        assertThat(old.chooses(6, 6).score().headline())
                .containsExactly("You drew the parts, but couldn't explain how they work.");
    }

    @Test
    void noMenuFollowedAMenu() {
        Map<String, String> unclear = Map.of("text", "Peak?", "intent", "ask", "maybe", "peak");

        assertThat(new Old(SHORTENER, FORMAT_226)
                        .does("say", unclear)
                        .does("say", unclear)
                        .converted()
                        .replies())
                .containsExactly(
                        "Do you mean this?", "I'm not sure what you're asking. Tell me what you'd assume, and go on.");
    }

    @Test
    void aMessageWithoutAnIntentGetsNoQuestionThatNobodyAsked() {
        Old old = new Old(SHORTENER, FORMAT_226).prepares().draws(DESIGN).goes("deep-dive");

        assertThat(old.does("say", Map.of("text", "Each server takes a block of numbers."))
                        .converted()
                        .lines())
                .endsWith("Noted. Go on.");
    }

    @Test
    void aFollowUpQuestionCameOnce() {
        Map<String, String> said = Map.of("text", "We add replicas.", "intent", "explain", "reply", "How many?");

        assertThat(new Old(SHORTENER, FORMAT_226)
                        .does("say", said)
                        .does("say", said)
                        .converted()
                        .replies())
                .containsExactly("How many?", "Noted. Go on.");
    }

    @Test
    void afterAFailedFaultTheInterviewerNamedTheFix() {
        var failure = new SimulationOutcome(1, 100, 0.5, 9, 99, "db", 200, Map.of(), List.of(), List.of(), 1, 0);
        Old old = new Old(PAYMENTS, FORMAT_226).prepares().drawsTheReference();

        assertThat(old.runs("billing-run", failure).converted().lines().getLast())
                .contains("workers of their own");
    }

    @Test
    void nobodyAskedAboutInvariants() {
        Converted over = new Old(PAYMENTS, FORMAT_226)
                .prepares()
                .drawsTheReference()
                .goes("wrap-up")
                .ends();

        assertThat(over.lines()).endsWith(DesignInterviewer.WRAP_UP);
    }

    @Test
    void exabytesWereNoUnit() {
        SessionScore score =
                new Old(SHORTENER, FORMAT_226).estimates("storage", "50 EB").score();

        assertThat(score.rows().getFirst().measured()).contains("you wrote 50 TB");
    }

    @Test
    void wordsInAFieldCountedFromFormat227On() {
        String rate = "10M a day over ~100k seconds is 100/s, times 5 is about 500 TPS";

        assertThat(new Old(PAYMENTS, FORMAT_226)
                        .estimates("charges", rate)
                        .score()
                        .points())
                .isZero();
        assertThat(new Old(PAYMENTS, FORMAT_227)
                        .estimates("charges", rate)
                        .score()
                        .points())
                .isEqualTo(1);
    }

    @Test
    void aWithdrawnMessageTakesItsEstimateAlong() {
        Old old = new Old(PAYMENTS, FORMAT_227)
                .does("say", Map.of("text", "It's 500 a second."))
                .does("dictate", Map.of("id", "charges", "text", "500/s"));
        assertThat(old.converted().session().sheet().estimates()).containsOnlyKeys("charges");

        assertThat(old.does("withdraw", Map.of()).converted().session().sheet().estimates())
                .isEmpty();
    }

    @Test
    void arrowsWereReadLiterallyUntilFormat227() {
        String pulled = """
        components:
          api: {kind: service, machines: 2, calls: [db]}
          db: {kind: database, machines: 2}
          relay: {kind: worker, machines: 2, calls: [db, queue]}
          queue: {product: sqs}
          worker: {kind: worker, machines: 2, calls: [queue, bank, db]}
          bank: {product: stripe}
        """;
        String broken = "It misses this requirement";

        assertThat(new Old(PAYMENTS, FORMAT_226)
                        .prepares()
                        .draws(pulled)
                        .score()
                        .weakest()
                        .orElseThrow()
                        .measured())
                .startsWith(broken);
        assertThat(new Old(PAYMENTS, FORMAT_227)
                        .prepares()
                        .draws(pulled)
                        .score()
                        .weakest()
                        .orElseThrow()
                        .measured())
                .doesNotStartWith(broken);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5000 * 1             | 0 | You guessed the load.
        3M / 86400 * 2       | 0 | You designed for the wrong load.
        3M * 101 / 86400 * 2 | 1 | You drew before sizing the system.
        """)
    void aSoundDesignWithoutTheMathBehindItGotAStrongNo(String load, int points, String headline) {
        SessionScore score = new Old(SHORTENER, FORMAT_226)
                .estimates("requests", load)
                .goes("design")
                .goes("design")
                .drawsTheReference()
                .score();

        assertThat(score.points()).isEqualTo(points);
        assertThat(score.vote()).contains(Grade.STRONG_NO);
        assertThat(score.headline()).containsExactly(headline);
    }
}
