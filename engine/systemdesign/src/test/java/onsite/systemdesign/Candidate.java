package onsite.systemdesign;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Path;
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
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.systemdesign.estimates.RequiredEstimates;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.grading.FinalMeasurement;
import onsite.systemdesign.interviewing.RelayedNotes;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.Evidence;
import onsite.systemdesign.routes.OpenQuestion;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// Goes through an interview as the pages do, with real runs.
public final class Candidate {
    private static final Map<String, String> USUAL_SCALES = new ConcurrentHashMap<>();

    public static final DesignInterviewCatalog ALL = DesignInterviewCatalog.read(Path.of("../../content"));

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
        return does(DesignEvent.Talk.message(text, false));
    }

    public Candidate skips(int dives) {
        IntStream.range(0, dives).forEach(_ -> does(new DesignEvent.Next()));
        return this;
    }

    public Candidate asks(String facts) {
        List<String> ids = facts.isEmpty() ? List.of() : List.of(facts.split(" "));
        return does(DesignEvent.Talk.unprompted(Reply.of(Move.ANSWER, "").withFacts(ids)));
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

    /// Has a model pass this on to the simulator. In the JSON, `'` stands for `"`.
    public Candidate isRelayed(String input) {
        relayed(input).events().forEach(this::does);
        return this;
    }

    public RelayedNotes relayed(String input) {
        try {
            return new RelayedNotes(now(), new JsonMapper().readTree(input.replace('\'', '"')));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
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
