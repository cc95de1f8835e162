package onsite.systemdesign;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import onsite.coach.session.TimedEvent;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.Evidence;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.TurnDecision;
import onsite.interviewer.TurnLoop;
import onsite.interviewer.TurnResult;
import onsite.interviewer.Utterance;
import onsite.localmodels.models.ModelStore;
import onsite.localmodels.questions.QuestionMatcher;
import onsite.rubrics.Turn;
import onsite.systemdesign.conversation.DesignMessage;
import onsite.systemdesign.conversation.DesignPolicy;
import onsite.systemdesign.conversation.DesignTurns;
import onsite.systemdesign.conversation.DrawingCheck;
import onsite.systemdesign.conversation.EstimateListener;
import onsite.systemdesign.estimates.RequiredEstimates;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.grading.FinalMeasurement;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.OpenQuestion;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// Goes through an interview as the pages do, with real runs.
public final class Candidate {
    private static final Map<String, String> USUAL_SCALES = new ConcurrentHashMap<>();

    public static final DesignInterviewCatalog ALL = DesignInterviewCatalog.read(Path.of("../../content"));

    private static final QuestionMatcher KEYWORDS = new QuestionMatcher(new ModelStore(Path.of("target/no-models")));

    private final DesignInterview interview;
    private final List<TimedEvent<DesignEvent>> acts = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    /// @param numbers those that differ from a senior's own
    public Candidate(String design, String numbers) {
        this(interview(design), numbers);
    }

    public Candidate(DesignInterview interview, String numbers) {
        this.interview = interview;
        does(new DesignEvent.Begin(
                interview.slug().text(), Optional.of(Level.SENIOR), numbers, "", true, "", "", "", true));
    }

    /// With a senior's own numbers, and the budget that they get.
    public Candidate(String design) {
        this(design, USUAL_SCALES.computeIfAbsent(design, _ -> ScaleRandomizer.text(usual(interview(design)))));
    }

    Candidate chooses(boolean right) {
        WalkthroughQuiz.Question open = now().practice().open().orElseThrow();
        String text = right ? open.right() : open.wrong().getFirst().say();
        return does(new DesignEvent.Choose(open.id(), text, right));
    }

    public static DesignInterview interview(String design) {
        return Objects.requireNonNull(ALL.interviews().get(new Slug(design)));
    }

    public static ScaleParameters usual(DesignInterview interview) {
        double load = interview.load(interview.scale(Level.SENIOR));
        return ScaleRandomizer.ofSamples(interview).stream()
                .filter(each -> interview.load(each) == load)
                .findFirst()
                .orElseThrow();
    }

    public DesignSession now() {
        return new DesignSession(interview, acts);
    }

    public Candidate at(int minute) {
        now = Instant.EPOCH.plusSeconds(60L * minute);
        return this;
    }

    public Candidate does(DesignEvent event) {
        acts.add(new TimedEvent<>(event, now));
        return this;
    }

    public Candidate says(String text) {
        return takesTurn(text, "explain", TurnLoop.Model.NONE);
    }

    /// Returns the interviewer's own words.
    public String talks(String text) {
        TurnResult turn = turn(text, "", TurnLoop.Model.NONE);
        DesignEvent.of(turn, now()).forEach(this::does);
        return turn.reply().words();
    }

    private Candidate takesTurn(String text, String as, TurnLoop.Model model) {
        DesignEvent.of(turn(text, as, model), now()).forEach(this::does);
        return this;
    }

    private TurnResult turn(String text, String as, TurnLoop.Model model) {
        DesignSession session = now();
        var policy = new DesignPolicy(
                session,
                Duration.ofMinutes(20),
                KEYWORDS,
                () -> DrawingCheck.of(session),
                Utterance.of(text, false),
                as);
        return new TurnLoop(policy, model).reply();
    }

    /// Returns the reply; empty if the words have no estimate.
    public String dictates(String text) {
        Optional<EstimateListener.Heard> heard = new EstimateListener(now()).hear(CandidateMessage.of(text));
        heard.ifPresent(it -> {
            does(new DesignEvent.Talk(text, true, List.of(), it.reply(), ""));
            it.estimates().forEach(each -> does(new DesignEvent.Observe(each)));
            does(new DesignEvent.Accept());
        });
        return heard.map(it -> it.reply().words()).orElse("");
    }

    /// Says something to an interviewer whose model replies with this JSON, in which `'` stands for `"`.
    public Candidate tells(String text, String reply) {
        TurnLoop.Model model = request -> new TurnDecision(
                DesignTurns.withLaterDives(request.get(), now()).check(reply.replace('\'', '"')), "tiny", "");
        return takesTurn(text, "explain", model);
    }

    public Candidate skips(int dives) {
        IntStream.range(0, dives).forEach(_ -> does(new DesignEvent.Next()));
        return this;
    }

    public Candidate asks(String facts) {
        List<String> ids = facts.isEmpty() ? List.of() : List.of(facts.split(" "));
        Reply reply = Reply.of(Move.ANSWER, "").withFacts(ids).withAnswer(DesignMessage.answers(now(), ids));
        return does(new DesignEvent.Talk("?", false, List.of(), reply, ""));
    }

    public Candidate estimates(String id, String text) {
        return does(new DesignEvent.Estimate(id, text));
    }

    /// Asks for every fact, and gets every estimate right.
    public Candidate prepares() {
        asks(String.join(
                " ", interview.facts().stream().map(HiddenRequirement::id).toList()));
        now().sheet().grades().forEach(grade -> estimates(grade.estimate().id(), grade.calculation()));
        return this;
    }

    public Candidate goes(DesignPhase step) {
        return does(new DesignEvent.Go(step));
    }

    public Candidate draws(String text) {
        return does(new DesignEvent.Draw(text));
    }

    /// @param dive empty for the busiest hour
    public Candidate runs(String dive, Map<String, String> predicted) {
        CandidateDesign drawing = now().design()
                .drawn((_, sentence) -> {
                    throw new AssertionError(sentence);
                })
                .orElseThrow();
        var trial = new DesignSimulator(interview, now().scale(), drawing);
        Optional<DeepDiveQuestion> event = interview.dive(dive);
        SimulationOutcome outcome = event.map(trial::run).orElseGet(trial::peak);
        return does(new DesignEvent.Run(dive, outcome, drawing.hint(event), predicted));
    }

    /// Expects nothing to happen in either fault.
    public Candidate runsFaults() {
        interview.faults().forEach(dive -> runs(dive.id(), Map.of("errors", "0", "latency", "30", "freshness", "1")));
        return this;
    }

    public DesignMeasurement ends() {
        return DesignMeasurement.of(
                does(FinalMeasurement.of(now())).does(new DesignEvent.End("")).now());
    }

    /// Hears the design said back, says that callers wait for their queues, and leaves the other questions open.
    public Candidate agrees() {
        Map<String, String> waits = new HashMap<>();
        now().review().questions().stream()
                .filter(question -> question.subject().name() == Decision.Name.BEFORE_REPLY)
                .forEach(question -> waits.put(question.subject().part(), "true"));
        return reviews(DesignEvent.Trial.PEAK, waits);
    }

    /// How many of the main estimates are close, and calculated from the interview's numbers.
    public long derivedEstimates() {
        RequiredEstimates work = now().sheet().groundwork();
        return work.counted().stream().filter(work::earns).count();
    }

    /// Has a model that passed its exam take these notes on the design. In the JSON, `'` stands for `"`.
    public Candidate isTraced(String reply) {
        return does(new DesignEvent.Trace(
                now().review().request().check(reply.replace('\'', '"')).orElseThrow(), Evidence.Source.NOTED));
    }

    /// Like [#tells], with a model that has passed its exam.
    public Candidate isHeard(String text, String notes) {
        String reply =
                "{'say': 'Okay.', 'help': 0, 'heard': [%s]}".formatted(notes).replace('\'', '"');
        return takesTurn(
                text, "", request -> new TurnDecision(request.get().check(reply).map(Turn::asExamined), "tiny", ""));
    }

    /// Like [#isHeard], with a model that wants to move on.
    public TurnResult movesOn(String text, String notes) {
        String reply = "{'say': 'Okay.', 'help': 0, 'moveOn': true, 'heard': [%s]}"
                .formatted(notes)
                .replace('\'', '"');
        TurnResult turn = turn(
                text, "", request -> new TurnDecision(request.get().check(reply).map(Turn::asExamined), "tiny", ""));
        DesignEvent.of(turn, now()).forEach(this::does);
        return turn;
    }

    /// Hears the design said back, answers the questions that have one of these parts, and goes on.
    public Candidate reviews(DesignEvent.Trial trial, Map<String, String> answers) {
        does(now().review().begin(trial));
        for (OpenQuestion question : now().review().questions()) {
            Optional.ofNullable(answers.get(question.subject().part()))
                    .flatMap(value -> now().review().answer(question.id(), value, Evidence.ENTERED))
                    .ifPresent(decision -> does(new DesignEvent.Settle(decision)));
        }
        return does(now().review().confirmation(true));
    }

    public String heard() {
        return now().lines().getLast().words();
    }
}
