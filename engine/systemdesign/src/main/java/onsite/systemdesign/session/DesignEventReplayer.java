package onsite.systemdesign.session;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.coach.session.TimedEvent;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.RouteNotes;
import onsite.systemdesign.session.DesignSession.DiveRun;

/// Applies an interview's events in order: records the candidate's work, moves between phases, and has the
/// [DesignInterviewer] respond.
final class DesignEventReplayer {
    private final DesignSession session;
    private final DesignProgress progress;
    private final DesignInterviewer interviewer;
    private final DesignEvent.Begin first;
    private final DesignInterview interview;
    private final DesignDiscussion discussion;
    private final RouteRecorder routes;

    DesignEventReplayer(
            DesignSession session, DesignProgress progress, DesignInterviewer interviewer, DesignEvent.Begin first) {
        this.session = session;
        this.progress = progress;
        this.interviewer = interviewer;
        this.first = first;
        this.interview = session.interview();
        this.discussion = session.discussion();
        this.routes = new RouteRecorder(session, progress);
    }

    void replay(List<TimedEvent<DesignEvent>> events) {
        withoutWithdrawn(events)
                .forEach((position, event) ->
                        session.transcript().during(position, position == 0 ? this::begin : () -> apply(event)));
    }

    private void begin() {
        if (session.isRepair()) {
            progress.step = DesignPhase.DESIGN;
            progress.current = interview.dive(first.dive());
            interviewer.say(progress.current
                            .map(dive -> session.fitted(dive).ask() + " ")
                            .orElse("") + "Fix your design first.");
        } else {
            interviewer.say(interview.opening());
        }
    }

    /// By their positions.
    private static SortedMap<Integer, TimedEvent<DesignEvent>> withoutWithdrawn(List<TimedEvent<DesignEvent>> events) {
        var kept = new TreeMap<Integer, TimedEvent<DesignEvent>>();
        for (int position = 0; position < events.size(); position++) {
            if (events.get(position).event() instanceof DesignEvent.Withdraw) {
                withdrawLatest(kept);
            }
            kept.put(position, events.get(position));
        }
        return kept;
    }

    /// Removes the latest message, and whatever the interviewer has said since, unless it helped.
    private static void withdrawLatest(SortedMap<Integer, TimedEvent<DesignEvent>> events) {
        for (int position : List.copyOf(events.reversed().keySet())) {
            TimedEvent<DesignEvent> timed = Objects.requireNonNull(events.get(position));
            DesignEvent event = timed.event();
            if (event instanceof DesignEvent.Talk talk && talk.reply().help() > 0) {
                Reply help = talk.reply().withFacts(List.of()).withAnswer("");
                events.put(position, new TimedEvent<>(DesignEvent.Talk.unprompted(help), timed.at()));
            } else if (event instanceof DesignEvent.Talk || isFromMessage(event)) {
                events.remove(position);
            }
            if (event.isMessage()) {
                return;
            }
        }
    }

    private static boolean isFromMessage(DesignEvent event) {
        return switch (event) {
            case DesignEvent.Observe(Observation.Prediction prediction) ->
                !prediction.evidence().quote().isEmpty();
            case DesignEvent.Observe _, DesignEvent.Trace _, DesignEvent.Relay _ -> true;
            case DesignEvent.Respond response -> response.failure().isEmpty();
            case DesignEvent.Settle(Decision decision) ->
                !decision.evidence().quote().isEmpty();
            default -> false;
        };
    }

    private void apply(TimedEvent<DesignEvent> timed) {
        if (!session.isOver()) {
            progress.latest = timed.at();
        }
        switch (timed.event()) {
            case DesignEvent.Begin _, DesignEvent.Freeze _, DesignEvent.Withdraw _, DesignEvent.Blank _ -> {}

            case DesignEvent.Talk talk -> talk(talk);
            case DesignEvent.Respond response -> {
                progress.isLed = response.failure().isEmpty();
                session.transcript().add(response);
            }

            case DesignEvent.Estimate(String id, String text) -> {
                progress.observations.forgetEstimate(id);
                estimate(id, text);
            }
            case DesignEvent.Observe(Observation observation) -> observe(observation);
            case DesignEvent.Trace trace -> routes.trace(trace);
            case DesignEvent.Relay(RouteNotes notes) -> routes.relay(notes);
            case DesignEvent.Walk(DesignEvent.Route route) ->
                progress.stated = progress.stated.walked(route.request(), route.steps(), progress.drawing);
            case DesignEvent.Settle(Decision decision) -> routes.settle(decision);
            case DesignEvent.Review(DesignEvent.Trial then, String words) -> {
                progress.pendingTrial = Optional.of(then);
                routes.sayBack();
                session.transcript().add(Line.of(Reply.about(Move.SPEAK, ReadBack.TOPIC, words)));
            }
            case DesignEvent.Confirm confirmed -> routes.confirm(confirmed);

            case DesignEvent.Draw(String text) -> draw(text);
            case DesignEvent.Note(String api, String data) -> progress.written.putAll(Map.of("api", api, "data", data));
            case DesignEvent.Go(DesignPhase to) -> moveTo(to);
            case DesignEvent.Choose choice -> session.practice().hear(choice);
            case DesignEvent.Run run -> run(run);
            case DesignEvent.Simulate simulation -> simulate(simulation);
            case DesignEvent.Next _ -> next();
            case DesignEvent.Measure measure -> progress.measure = measure;
            case DesignEvent.End ended -> progress.end = Optional.of(ended);
            case DesignEvent.Rehearse _ -> progress.isRehearsal = true;
            case DesignEvent.Guess guessed -> progress.guess = Optional.of(guessed.guess());
        }
    }

    private void observe(Observation observation) {
        switch (observation) {
            case Observation.Estimate estimate -> {
                if (!session.sheet().areEstimatesFrozen()) {
                    progress.observations.add(estimate);
                    estimate(estimate.id(), estimate.calculation());
                }
            }
            case Observation.Prediction prediction -> {
                if (interview
                        .dive(prediction.dive())
                        .filter(progress.runs::hasShown)
                        .isEmpty()) {
                    progress.observations.add(prediction);
                }
            }
            case Observation.Description description -> progress.observations.add(description);
        }
    }

    private void next() {
        progress.shown = Optional.empty();
        progress.pendingTrial = Optional.empty();
        Optional<Invariant> open = session.openInvariant();
        if (open.isPresent()) {
            progress.passed.add(open.get().topic());
            wrapUp();
            return;
        }
        progress.current.ifPresent(dive -> progress.passed.add(dive.id()));
        askNextQuestion();
    }

    /// Asks about the next invariant, or else the closing question.
    private void wrapUp() {
        progress.invariant =
                session.invariants().stream().filter(this::needsAsking).findFirst();
        interviewer.say(progress.invariant.map(it -> it.question(session)).orElse(DesignInterviewer.WRAP_UP));
    }

    private boolean needsAsking(Invariant invariant) {
        if (progress.passed.contains(invariant.topic()) || session.isAnswered(invariant)) {
            return false;
        }
        boolean wasDiscussed = invariant
                .dive()
                .flatMap(interview::dive)
                .filter(dive -> !session.answer(dive).isEmpty())
                .isPresent();
        boolean wasJustSkipped = invariant
                .dive()
                .flatMap(interview::dive)
                .filter(dive -> dive.event().isEmpty() && discussion.wasAsked(dive))
                .isPresent();
        boolean wasSaidEarly = progress.observations.isDescribed(invariant.topic());
        return !(wasDiscussed || wasJustSkipped || wasSaidEarly)
                || invariant.risk(session).isPresent();
    }

    private void talk(DesignEvent.Talk talk) {
        Reply reply = talk.reply();
        progress.asked.addAll(reply.facts());
        if (talk.isMessage()) {
            discussion.hear(talk, session.phase(), session.scope());
        }
        session.transcript().add(talk, progress.latest);
    }

    private void estimate(String id, String text) {
        if (session.sheet().areEstimatesFrozen()) {
            return;
        }
        progress.estimates.put(id, text);
        interviewer.noticeSlips(session.sheet().grades(), () -> session.sheet().groundwork(progress.estimates));
    }

    private void draw(String board) {
        progress.board = board;
        String text = DiagramLayout.without(board);
        boolean onlyMoved = !text.equals(board) && text.strip().equals(progress.drawing.strip());
        if (onlyMoved) {
            return;
        }
        progress.drawing = text;
        progress.hasEssentials |= !progress.isLed;
        progress.runs.forgetUntested();
        progress.step = Collections.max(List.of(progress.step, DesignPhase.DESIGN));
    }

    private void moveTo(DesignPhase to) {
        boolean movesForward = to.compareTo(progress.step) > 0;
        progress.pendingTrial = Optional.empty();
        progress.shown = Optional.empty();
        if (to == DesignPhase.DEEP_DIVE
                && progress.step == DesignPhase.DESIGN
                && progress.atPeak
                        .filter(run -> interviewer.objects(run, session.budget()))
                        .isPresent()) {
            return;
        }
        progress.step = to;
        progress.hasEssentials |= to != DesignPhase.CLARIFY;
        if (to == DesignPhase.DESIGN) {
            progress.runs.forgetUntested();
        }

        if (movesForward && to == DesignPhase.DEEP_DIVE) {
            remindOfNotes();
            askNextQuestion();
        } else if (movesForward && to == DesignPhase.WRAP_UP) {
            wrapUp();
        } else if (movesForward) {
            interviewer.begin(to, progress.asked);
        }
    }

    private void remindOfNotes() {
        boolean drewTables = DiagramShapeExtractor.of(progress.drawing).orElse(List.of()).stream()
                .anyMatch(shape -> !shape.setting("tables").isBlank());
        boolean missing = Stream.of(DesignDiscussion.API, DesignDiscussion.DATA)
                .filter(topic -> !(drewTables && topic.equals(DesignDiscussion.DATA)))
                .anyMatch(topic -> session.written(topic).isBlank());
        if (session.needsReader() && missing && discussion.dives().isEmpty()) {
            interviewer.say(
                    "If you haven't covered both your API and your tables, tell me about them before we finish.");
        }
    }

    private void askNextQuestion() {
        progress.current = interview.deepDives(session.level()).stream()
                .filter(dive -> progress.runs.first(dive).isEmpty() && !progress.passed.contains(dive.id()))
                .filter(dive -> dive.event().isPresent() || !session.isAnswered(dive))
                .filter(session::isUnlocked)
                .findFirst();
        progress.current.ifPresentOrElse(dive -> interviewer.say(ask(dive)), this::wrapUp);
    }

    private String ask(DeepDiveQuestion dive) {
        DeepDiveQuestion fitted = session.fitted(dive);
        discussion.ask(fitted);
        return fitted.ask();
    }

    private void simulate(DesignEvent.Simulate event) {
        Optional<DeepDiveQuestion> dive = interview.dive(event.dive());
        dive.map(session::fitted).ifPresent(discussion::ask);
        record(dive, new DiveRun(Map.of(), event.outcome(), event.unmet(), progress.latest));
        progress.shown = Optional.of(event);
    }

    private void run(DesignEvent.Run event) {
        var run = new DiveRun(event.predicted(), event.outcome(), event.unmet(), progress.latest);
        Optional<DeepDiveQuestion> dive = interview.dive(event.dive());
        record(dive, run);
        progress.shown = Optional.empty();
        dive.ifPresent(it -> {
            boolean failed = session.results().failed(it, run);
            interviewer.comment(it, run, failed, session.needsReader() && (failed || !session.isAnswered(it)));
        });
    }

    /// @param dive empty for the busiest hour
    private void record(Optional<DeepDiveQuestion> dive, DiveRun run) {
        progress.pendingTrial = Optional.empty();
        progress.lastRun = Optional.of(new DesignProgress.Version(
                progress.drawing, progress.stated, discussion.messages().size()));
        // A run that only finds a missing part shows no numbers.
        progress.isFrozen |= dive.isPresent() || run.unmet().isEmpty();
        if (dive.isEmpty()) {
            progress.atPeak = Optional.of(run);
            return;
        }
        progress.runs.add(dive.get(), run, () -> session.fitted(dive.get()));
        progress.current = dive;
        progress.step = DesignPhase.DEEP_DIVE; // where its result is shown
    }
}
