package onsite.systemdesign.session;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.session.SessionResult;
import onsite.coach.session.SessionState;
import onsite.coach.session.TimedEvent;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.interviewer.Line;
import onsite.interviewer.SavedLines;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ScaleRandomizer;
import onsite.systemdesign.WalkthroughQuiz;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.FallbackFaultTarget;
import onsite.systemdesign.faults.FaultFactory;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.grading.FinalMeasurement;

/// The current state of one interview, for pages and graders to read. [DesignEventReplayer] rebuilds it from the
/// interview's [DesignEvent]s.
public final class DesignSession implements SessionState {
    private static final int MINUTES_MAX = 600;

    private final DesignInterview interview;
    private final DesignEvent.Begin first;
    private final Instant began;
    private final Level level;
    private final ScaleParameters scale;
    private final DesignDiscussion discussion;
    private final DesignTranscript transcript;
    private final WalkthroughQuiz practice;
    private final DesignProgress progress;
    private final List<TimedEvent<DesignEvent>> events;
    private final CurrentDesign design;

    /// @param predicted the candidate's predictions, by metric name
    /// @param unmet a hint about a [RequestPathRequirement] that the design didn't meet, or empty
    public record DiveRun(Map<String, String> predicted, SimulationOutcome outcome, String unmet, Instant at) {}

    /// An interview of which no lines have been saved.
    public DesignSession(DesignInterview interview, List<TimedEvent<DesignEvent>> events) {
        this(interview, events, SavedLines.NONE);
    }

    /// @param events the first must be a [DesignEvent.Begin]
    public DesignSession(DesignInterview interview, List<TimedEvent<DesignEvent>> events, SavedLines saved) {
        this.interview = interview;
        this.events = List.copyOf(events);
        transcript = new DesignTranscript(saved);
        first = (DesignEvent.Begin) events.getFirst().event();
        began = events.getFirst().at();
        level = first.level().orElse(Level.SENIOR);
        scale = interview.scale(level).with(ScaleRandomizer.read(first.numbers()));
        progress = new DesignProgress(first, began);
        design = new CurrentDesign(this, progress);
        var interviewer = new DesignInterviewer(interview, level, scale, progress, transcript);

        discussion = new DesignDiscussion();

        practice = new WalkthroughQuiz(
                first.reader() ? interview.walkthrough() : List.of(),
                first.seed().hashCode());

        new DesignEventReplayer(this, progress, interviewer, first).replay(events);
    }

    /// Rewords a deep dive to match the current design.
    public DeepDiveQuestion fitted(DeepDiveQuestion dive) {
        return dive.event()
                .filter(FaultFactory::killsCaches)
                .flatMap(_ -> design().drawn((_, _) -> {}))
                .flatMap(it -> FallbackFaultTarget.forCache(it.architecture()))
                .map(part -> dive.withoutCache(MetricFormat.label(part.name())))
                .or(() -> FaultWording.of(this, dive).map(FaultWording::fitted))
                .orElse(dive);
    }

    /// False for a pasted question.
    public boolean isSimulated() {
        return interview.isSimulated();
    }

    /// Empty for a repair.
    public List<Invariant> invariants() {
        if (isRepair()) {
            return List.of();
        }
        Stream<Invariant> lag = design().understood().stream()
                .flatMap(design -> design.replicasRead().stream())
                .limit(1)
                .map(Invariant::aboutLagOf);
        return Stream.concat(interview.notes().invariants().stream(), lag).toList();
    }

    /// The invariant that the interviewer is asking about, at the start of the wrap-up.
    public Optional<Invariant> openInvariant() {
        return isWrappingUp() ? progress.invariant : Optional.empty();
    }

    public boolean isAnswered(Invariant invariant) {
        return !discussion.said(it -> it.dive().equals(invariant.topic())).isEmpty();
    }

    /// Some deep dives are only asked after the design has failed another one.
    public boolean isUnlocked(DeepDiveQuestion dive) {
        return dive.after()
                .map(after ->
                        interview.dive(after.failed()).filter(results()::failed).isPresent())
                .orElse(true);
    }

    public DeepDiveRunHistory runs() {
        return progress.runs;
    }

    public DesignDiscussion discussion() {
        return discussion;
    }

    /// The multiple-choice questions of an interview with a reader, which decide nothing.
    public WalkthroughQuiz practice() {
        return practice;
    }

    /// Whether the candidate read the worked design first, so that they get no vote.
    public boolean isRehearsal() {
        return progress.isRehearsal;
    }

    /// Whether its vote waits for a reader. False for a repair.
    public boolean needsReader() {
        return progress.needsReader;
    }

    /// Whether the candidate asked for a fact. A model may have given it anyway.
    public boolean hasAsked(HiddenRequirement fact) {
        return progress.asked.contains(fact.id());
    }

    public DesignTimeline timeline(int item) {
        return new DesignTimeline(this, events, item);
    }

    public CurrentDesign design() {
        return design;
    }

    public EstimateSheet sheet() {
        return new EstimateSheet(this, progress);
    }

    public DiveResults results() {
        return new DiveResults(this, progress);
    }

    /// Whether an estimate has to come from the interview's numbers.
    boolean needsGroundwork() {
        return first.groundwork();
    }

    public ModelResponses responses() {
        return new ModelResponses(events);
    }

    /// The latest run that a model asked for, until the candidate moves on by themselves.
    public Optional<DesignEvent.Simulate> shownRun() {
        return progress.shown;
    }

    public ReadBack review() {
        return new ReadBack(this, progress);
    }

    public Observations observations() {
        return progress.observations;
    }

    /// The outcomes of the [FinalMeasurement]; empty until the interview has ended.
    public Map<String, SimulationOutcome> measured() {
        return FinalMeasurement.outcomes(progress.measure);
    }

    public DesignEvent.Measure measurements() {
        return progress.measure;
    }

    public Optional<SimulationOutcome> measuredPeak() {
        return Optional.ofNullable(measured().get(DesignSimulator.PEAK));
    }

    public boolean hasRun() {
        return progress.atPeak.isPresent();
    }

    /// Dollars per month.
    public double budget() {
        return interview.objectives().cost().map(it -> it.limit(scale)).orElse(Double.POSITIVE_INFINITY);
    }

    public DesignInterview interview() {
        return interview;
    }

    public Level level() {
        return level;
    }

    public ScaleParameters scale() {
        return scale;
    }

    public DesignPhase step() {
        return progress.step;
    }

    public List<Line> lines() {
        return transcript.all().lines();
    }

    public DesignTranscript transcript() {
        return transcript;
    }

    /// The id of the open deep dive or invariant; empty if there is none.
    public String scope() {
        return discussed()
                .map(DeepDiveQuestion::id)
                .or(() -> openInvariant().map(Invariant::topic))
                .orElse("");
    }

    /// The phase that a message belongs to now.
    public DesignPhase phase() {
        if (openInvariant().isPresent()) {
            return DesignPhase.DEEP_DIVE;
        }
        return isWrappingUp() ? DesignPhase.WRAP_UP : progress.step;
    }

    /// The facts that the candidate asked for, or was told anyway.
    public List<HiddenRequirement> confirmed() {
        return interview.facts(level).stream()
                .filter(fact -> !fact.confirmed().isBlank())
                .filter(fact -> isRepair()
                        || progress.asked.contains(fact.id())
                        || (fact.essential() && progress.hasEssentials))
                .toList();
    }

    /// The design without positions, so moving a part doesn't change it.
    public String drawing() {
        return progress.drawing;
    }

    /// The design with its positions, for showing and editing it.
    public String board() {
        return progress.board;
    }

    /// Returns a note, or an empty string.
    ///
    /// @param what `api` or `data`
    public String written(String what) {
        return progress.written.getOrDefault(what, "");
    }

    /// Returns what the candidate said in the wrap-up, or an empty string.
    public String tradeOffs() {
        return discussion.said(message -> message.phase() == DesignPhase.WRAP_UP);
    }

    /// Returns the candidate's explanation in a deep dive, or an empty string.
    public String answer(DeepDiveQuestion dive) {
        return discussion.said(message -> message.dive().equals(dive.id()));
    }

    public boolean isAnswered(DeepDiveQuestion dive) {
        return !discussion
                .said(it -> it.dive().equals(dive.id()) && it.phase() == DesignPhase.DEEP_DIVE)
                .isEmpty();
    }

    /// The question of the deep dive that's being discussed.
    public Optional<DeepDiveQuestion> current() {
        return progress.current;
    }

    /// The deep dive that a message is about now. It stays open while the candidate changes the drawing.
    public Optional<DeepDiveQuestion> discussed() {
        boolean isOpen = progress.step == DesignPhase.DEEP_DIVE || progress.step == DesignPhase.DESIGN;
        return isOpen ? progress.current : Optional.empty();
    }

    /// The deep dives that were asked, as they were worded.
    public List<DeepDiveQuestion> askedDives() {
        return discussion.dives();
    }

    public boolean isWrappingUp() {
        return progress.step == DesignPhase.WRAP_UP
                || (progress.step == DesignPhase.DEEP_DIVE && progress.current.isEmpty());
    }

    /// Whether this session fixes the design of a finished interview.
    public boolean isRepair() {
        return progress.isRepair;
    }

    @Override
    public String mockRound() {
        return first.round();
    }

    @Override
    public boolean isOver() {
        return progress.end.isPresent();
    }

    @Override
    public boolean isMeasured() {
        return !storedPoints().isEmpty();
    }

    /// The points that were stored at the end; empty if it ended without a measurement.
    public String storedPoints() {
        return progress.end.map(DesignEvent.End::points).orElse("");
    }

    @Override
    public Optional<Grade> guess() {
        return progress.guess;
    }

    /// It has no points, and its vote only says whether the design worked.
    @Override
    public SessionResult result() {
        DesignMeasurement measurement = DesignMeasurement.of(this);
        Duration spent = Duration.ofMinutes(Math.clamp(used(progress.latest).toMinutes(), 1, MINUTES_MAX));
        List<String> headline = measurement.measured().headline();
        Optional<Grade> worked = measurement.counts() && isSimulated()
                ? Optional.of(measurement.works() ? Grade.YES : Grade.NO)
                : Optional.empty();
        return new SessionResult(0, worked, headline, measurement.rating(), "", spent, progress.latest);
    }

    public Instant began() {
        return began;
    }

    /// The time of the candidate's last action, at most the end of the interview.
    public Instant latest() {
        return progress.latest;
    }

    public Duration used(Instant now) {
        return Duration.between(began(), isOver() ? progress.latest : now);
    }
}
