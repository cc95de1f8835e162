package onsite.systemdesign;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.catalog.yaml.ErrorSink;
import onsite.coach.memory.Rating;
import onsite.coach.session.SessionResult;
import onsite.coach.session.SessionState;
import onsite.coach.session.TimedEvent;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;

/// The current state of one interview, rebuilt by replaying its [DesignEvent]s. The [DesignInterviewer]'s lines are
/// derived from them.
public final class DesignSession implements SessionState {
    private static final int MINUTES_MAX = 600;

    private final DesignInterview interview;
    private final DesignEvent.Begin first;
    private final Instant began;
    private final Level level;
    private final ScaleParameters scale;
    private final DesignInterviewer interviewer;
    private final DesignDiscussion discussion;
    private final Set<String> asked = new LinkedHashSet<>();
    private final Set<String> passed = new HashSet<>();
    private final Map<String, String> estimates = new LinkedHashMap<>();
    private final Map<String, String> written = new HashMap<>();
    private final DeepDiveRunHistory runs = new DeepDiveRunHistory();
    private final Map<String, SimulationOutcome> measured = new HashMap<>();
    private final WalkthroughQuiz walkthrough;
    private final WalkthroughQuiz practice;

    private DesignPhase step = DesignPhase.CLARIFY;
    private String drawing;
    private boolean isRehearsal;
    private Instant latest;
    private Optional<Known> beforeDrawing = Optional.empty();
    private Optional<DiveRun> atPeak = Optional.empty();
    private Optional<DeepDiveQuestion> current = Optional.empty();
    private Optional<DesignEvent.End> end = Optional.empty();
    private Optional<Grade> guess = Optional.empty();

    /// One line of the transcript.
    ///
    /// @param candidate true for the candidate, false for the interviewer
    /// @param choices suggested questions, if the candidate's was ambiguous
    /// @param model the name of the language model whose own words these are, or empty
    public record Line(boolean candidate, String text, Instant at, List<String> choices, String model) {
        public Line {
            choices = List.copyOf(choices);
        }

        public String speaker() {
            return candidate ? "You" : model.isEmpty() ? "Interviewer" : "Interviewer (AI: " + model + ")";
        }
    }

    /// @param predicted the candidate's predictions, by metric name
    /// @param unmet a hint about a [RequestPathRequirement] that the design didn't meet, or empty
    public record DiveRun(Map<String, String> predicted, SimulationOutcome outcome, String unmet, Instant at) {}

    /// A snapshot of the candidate's questions and estimates.
    private record Known(Set<String> asked, Map<String, String> estimates, Instant at) {}

    /// @param events the first must be a [DesignEvent.Begin]
    public DesignSession(DesignInterview interview, List<TimedEvent<DesignEvent>> events) {
        this.interview = interview;
        first = (DesignEvent.Begin) events.getFirst().event();
        began = events.getFirst().at();
        level = first.level().orElse(Level.SENIOR);
        scale = interview.scale(level).with(ScaleRandomizer.read(first.numbers()));
        interviewer = new DesignInterviewer(interview, level, scale, first.reader());
        discussion = new DesignDiscussion(level);
        walkthrough = new WalkthroughQuiz(
                interview.walkthrough().stream()
                        .filter(it -> first.walkthrough().contains(it.id()))
                        .toList(),
                first.seed().hashCode());
        practice = new WalkthroughQuiz(
                first.reader() ? interview.walkthrough() : List.of(),
                first.seed().hashCode());
        latest = began;
        drawing = first.drawing();
        if (isRepair()) {
            step = DesignPhase.DESIGN;
            current = interview.dive(first.dive());
            interviewer.say(
                    current.map(dive -> fitted(dive).ask() + " ").orElse("") + "Fix your design first.", latest);
        } else {
            interviewer.say(interview.opening(), latest);
        }
        events.stream().forEach(this::follow);
    }

    private void follow(TimedEvent<DesignEvent> timed) {
        latest = isOver() ? latest : timed.at();
        switch (timed.event()) {
            case DesignEvent.Begin _ -> {}
            case DesignEvent.Say message -> talk(message);
            case DesignEvent.Estimate(String id, String text) -> {
                estimates.put(id, text);
                interviewer.noticeSlips(grades(), () -> groundwork(estimates), latest);
            }
            case DesignEvent.Draw(String text) -> draw(text);
            case DesignEvent.Note(String api, String data) -> written.putAll(Map.of("api", api, "data", data));
            case DesignEvent.Go(DesignPhase to) -> go(to);
            case DesignEvent.Choose choice -> {
                practice.hear(choice);
                walkthrough.hear(choice).ifPresent(answer -> {
                    interviewer.hearChoice(answer, latest);
                    next();
                });
            }
            case DesignEvent.Run run -> ran(run);
            case DesignEvent.Next _ -> {
                current.ifPresent(dive -> passed.add(dive.id()));
                next();
            }
            case DesignEvent.Measure measure -> measured.putAll(measure.outcomes());
            case DesignEvent.End ended -> end = Optional.of(ended);
            case DesignEvent.Rehearse _ -> isRehearsal = true;
            case DesignEvent.Guess guessed -> guess = Optional.of(guessed.guess());
        }
    }

    private void talk(DesignEvent.Say message) {
        asked.addAll(message.facts());
        String dive = discussed().map(DeepDiveQuestion::id).orElse("");
        discussion.hear(message, lines().size(), isWrappingUp() ? DesignPhase.WRAP_UP : step, dive);
        interviewer.hear(message, () -> discussion.probe(message.turn()), latest);
    }

    private void draw(String text) {
        drawing = text;
        current.ifPresent(dive -> discussion.drew(dive, text));
        if (step.compareTo(DesignPhase.DESIGN) < 0) {
            go(DesignPhase.DESIGN);
        }
        if (step.compareTo(DesignPhase.DESIGN) >= 0 && beforeDrawing.isEmpty()) {
            beforeDrawing = Optional.of(known());
        }
    }

    private Known known() {
        return new Known(Set.copyOf(asked), new LinkedHashMap<>(estimates), latest);
    }

    private void go(DesignPhase to) {
        boolean isFirst = to.compareTo(step) > 0;
        boolean beginsDrawing = step.compareTo(DesignPhase.DESIGN) < 0 && to.compareTo(DesignPhase.DESIGN) >= 0;
        // Interviews without randomized numbers predate this check.
        if (beginsDrawing
                && beforeDrawing.isEmpty()
                && !first.numbers().isEmpty()
                && interviewer.doubts(groundwork(estimates), latest)) {
            step = DesignPhase.ESTIMATE;
            return;
        }
        if (to == DesignPhase.DEEP_DIVE
                && step == DesignPhase.DESIGN
                && atPeak.filter(run -> interviewer.objects(run, budget(), latest))
                        .isPresent()) {
            return;
        }
        step = to;
        if (to == DesignPhase.DESIGN) {
            runs.forgetUntested();
        }
        if (to.compareTo(DesignPhase.DESIGN) >= 0 && !drawing.isEmpty() && beforeDrawing.isEmpty()) {
            beforeDrawing = Optional.of(known());
        }
        if (isFirst && to == DesignPhase.DEEP_DIVE) {
            remindOfNotes();
            next();
        } else if (isFirst) {
            interviewer.begin(to, asked, latest);
        }
    }

    private void remindOfNotes() {
        boolean missing = Stream.of(DesignDiscussion.API, DesignDiscussion.DATA)
                .anyMatch(topic -> written(topic).isBlank() && !discussion.noticed(topic));
        if (needsReader() && missing && discussion.dives().isEmpty()) {
            interviewer.say(
                    "If you haven't given me both your API and your tables, write them down before we finish.", latest);
        }
    }

    private void next() {
        Optional<WalkthroughQuiz.Question> open = walkthrough.open();
        if (open.isPresent()) {
            interviewer.say(open.get().ask(), latest);
            return;
        }
        current = interview.deepDives(level).stream()
                .filter(dive -> runs.first(dive).isEmpty() && !passed.contains(dive.id()))
                .filter(dive -> dive.event().isPresent() || !isAnswered(dive))
                .filter(dive -> dive.after()
                        .map(it ->
                                interview.dive(it.failed()).filter(this::failed).isPresent())
                        .orElse(true))
                .findFirst();
        interviewer.say(current.map(this::ask).orElse(DesignInterviewer.WRAP_UP), latest);
    }

    private String ask(DeepDiveQuestion dive) {
        return discussion.ask(fitted(dive), lines().size(), drawing);
    }

    private void ran(DesignEvent.Run event) {
        var run = new DiveRun(event.predicted(), event.outcome(), event.unmet(), latest);
        Optional<DeepDiveQuestion> dive = interview.dive(event.dive());
        if (dive.isEmpty()) {
            atPeak = Optional.of(run);
            return;
        }
        runs.add(dive.get(), run, () -> fitted(dive.get()));
        current = dive;
        step = DesignPhase.DEEP_DIVE; // where its result is shown
        boolean failed = failed(dive.get(), run);
        interviewer.comment(dive.get(), run, failed, needsReader() && (failed || !isAnswered(dive.get())));
    }

    /// Rewords a deep dive to match the current design.
    public DeepDiveQuestion fitted(DeepDiveQuestion dive) {
        return dive.event()
                .filter(InjectedFault::killsCaches)
                .flatMap(_ -> drawn((_, _) -> {}))
                .flatMap(it -> FallbackFaultTarget.forCache(it.architecture()))
                .map(part -> dive.withoutCache(MetricFormat.label(part.name())))
                .orElse(dive);
    }

    DeepDiveRunHistory runs() {
        return runs;
    }

    DesignDiscussion discussion() {
        return discussion;
    }

    /// The multiple-choice questions that count for the score. Only an interview without a reader has any.
    public WalkthroughQuiz walkthrough() {
        return walkthrough;
    }

    /// The multiple-choice questions of an interview with a reader, which decide nothing.
    public WalkthroughQuiz practice() {
        return practice;
    }

    /// Whether the candidate read the worked design first, so that they get no vote.
    public boolean isRehearsal() {
        return isRehearsal;
    }

    /// Whether its vote waits for a reader. False for repairs, and for interviews that predate readers.
    public boolean needsReader() {
        return first.reader();
    }

    /// A run's result as a sentence or two.
    String result(DeepDiveQuestion dive, DiveRun run) {
        SimulationOutcome outcome = run.outcome();
        return dive.isGrowth()
                ? scale.fill(DesignInterviewer.BOTTLENECK, MetricFormat.words(outcome))
                : (failed(dive, run) ? "It didn't hold. " : "It held. ")
                        + (run.unmet().isEmpty()
                                ? MetricFormat.sentence(
                                        MetricFormat.clause(dive, outcome, interview.objectives(dive), scale))
                                : run.unmet());
    }

    public boolean failed(DeepDiveQuestion dive, DiveRun run) {
        return !run.unmet().isEmpty() || !run.outcome().survives(interview.objectives(dive), scale);
    }

    /// Whether the design didn't survive the latest run of a deep dive.
    public boolean failed(DeepDiveQuestion dive) {
        return last(dive).filter(run -> failed(dive, run)).isPresent();
    }

    public Optional<DiveRun> last(DeepDiveQuestion dive) {
        return runs.last(dive);
    }

    /// Grades the candidate's estimates, as far as they can be evaluated.
    public List<EstimateGrader.Grade> grades() {
        return EstimateGrader.ofTexts(interview, scale, estimates);
    }

    private RequiredEstimates groundwork(Map<String, String> texts) {
        return RequiredEstimates.of(interview, scale, texts, first.groundwork());
    }

    RequiredEstimates groundwork() {
        return groundwork(estimatesBeforeDrawing());
    }

    /// Whether the candidate calculated enough before drawing for the design to count.
    public boolean didGroundwork() {
        return isRepair() || groundwork().isDone();
    }

    Map<String, String> estimatesBeforeDrawing() {
        return beforeDrawing.orElseGet(this::known).estimates();
    }

    Set<String> askedBeforeDrawing() {
        return beforeDrawing.orElseGet(this::known).asked();
    }

    Instant drawingBegan() {
        return beforeDrawing.orElseGet(this::known).at();
    }

    /// Returns the design, ready to simulate; empty if it's invalid.
    public Optional<CandidateDesign> drawn(ErrorSink mistakes) {
        return CandidateDesign.read(drawing, interview, scale, mistakes);
    }

    public boolean hasDrawn() {
        return DiagramShapeExtractor.of(drawing)
                .map(shapes -> !shapes.isEmpty())
                .orElse(true);
    }

    /// Runs all scored simulations on the current design, for [DesignEvent.Measure]. Takes seconds. Empty
    /// if the design can't run.
    public Map<String, SimulationOutcome> measure() {
        List<DeepDiveQuestion> faults = interview.faults().stream()
                .filter(dive -> isRepair() || runs.tried(dive))
                .toList();
        return drawn((_, _) -> {})
                .map(it -> new DesignSimulator(interview, scale, it).measure(faults))
                .orElse(Map.of());
    }

    /// Returns the results of [#measure], as recorded when the interview ended.
    public Map<String, SimulationOutcome> measured() {
        return Collections.unmodifiableMap(measured);
    }

    public Optional<SimulationOutcome> measuredPeak() {
        return Optional.ofNullable(measured.get(DesignSimulator.PEAK));
    }

    public boolean hasRun() {
        return atPeak.isPresent();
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
        return step;
    }

    public List<Line> lines() {
        return interviewer.lines();
    }

    /// The facts that the candidate asked for, or was told anyway.
    public List<HiddenRequirement> confirmed() {
        return interview.facts(level).stream()
                .filter(fact -> isRepair()
                        || asked.contains(fact.id())
                        || interviewer.told(fact)
                        || fact.essential() && step != DesignPhase.CLARIFY)
                .toList();
    }

    /// The candidate's calculations, by estimate id.
    public Map<String, String> estimates() {
        return Collections.unmodifiableMap(estimates);
    }

    public String drawing() {
        return drawing;
    }

    /// Returns a note, or an empty string.
    ///
    /// @param what `api` or `data`
    public String written(String what) {
        return written.getOrDefault(what, "");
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
        return current;
    }

    /// The deep dive that a message is about now. It stays open while the candidate changes the drawing.
    public Optional<DeepDiveQuestion> discussed() {
        return current.filter(_ -> step == DesignPhase.DEEP_DIVE || step == DesignPhase.DESIGN);
    }

    /// The deep dives that were asked, as they were worded.
    public List<DeepDiveQuestion> askedDives() {
        return discussion.dives().stream()
                .map(DesignDiscussion.AskedDive::wording)
                .toList();
    }

    /// Whether a model noticed that the candidate dealt with a deep dive before it was asked.
    public boolean covered(DeepDiveQuestion dive) {
        return discussion.noticed(DesignDiscussion.topic(dive));
    }

    public boolean isWrappingUp() {
        return step == DesignPhase.WRAP_UP
                || (step == DesignPhase.DEEP_DIVE
                        && current.isEmpty()
                        && walkthrough.open().isEmpty());
    }

    /// Whether this session fixes the design of a finished interview.
    public boolean isRepair() {
        return !first.drawing().isEmpty();
    }

    @Override
    public String mockRound() {
        return first.round();
    }

    @Override
    public boolean isOver() {
        return end.isPresent();
    }

    /// The points that were stored at the end; empty if it ended without a measurement.
    public String storedPoints() {
        return end.map(DesignEvent.End::points).orElse("");
    }

    @Override
    public Optional<Grade> guess() {
        return guess;
    }

    @Override
    public SessionResult result() {
        DesignScorecard marks = DesignScorecard.of(this);
        Duration spent = Duration.ofMinutes(Math.clamp(used(latest).toMinutes(), 1, MINUTES_MAX));
        Rating rating = isRehearsal && marks.rating() != Rating.AGAIN ? Rating.HARD : marks.rating();
        return new SessionResult(marks.points(), marks.vote(), marks.headline(), rating, "", spent, latest);
    }

    public Instant began() {
        return began;
    }

    /// The time of the candidate's last action, at most the end of the interview.
    Instant latest() {
        return latest;
    }

    public Duration used(Instant now) {
        return Duration.between(began(), isOver() ? latest : now);
    }
}
