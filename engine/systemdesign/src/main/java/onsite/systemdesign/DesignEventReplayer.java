package onsite.systemdesign;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.coach.session.TimedEvent;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.rubrics.Turn.Probe;
import onsite.systemdesign.DesignSession.DiveRun;
import onsite.systemdesign.compat.DesignRuleVersion;
import onsite.systemdesign.compat.MatchedMessage;
import onsite.systemdesign.compat.MatchedMessageReplies;

/// Applies an interview's events in order: records the candidate's work, moves between phases, and has the
/// [DesignInterviewer] respond.
final class DesignEventReplayer {
    /// A model's question that moving on answers.
    private static final Pattern OFFER = Pattern.compile(
            "(?i)\\b(?:move on|next question|wrap up|anything else|ready|questions for me|a hint)\\b[^.?]*\\?$");

    private final DesignSession session;
    private final DesignProgress progress;
    private final DesignInterviewer interviewer;
    private final DesignEvent.Begin first;
    private final DesignInterview interview;
    private final DesignDiscussion discussion;
    private final MatchedMessageReplies oldReplies = new MatchedMessageReplies();

    DesignEventReplayer(
            DesignSession session, DesignProgress progress, DesignInterviewer interviewer, DesignEvent.Begin first) {
        this.session = session;
        this.progress = progress;
        this.interviewer = interviewer;
        this.first = first;
        this.interview = session.interview();
        this.discussion = session.discussion();
    }

    void replay(List<TimedEvent<DesignEvent>> events) {
        withoutWithdrawn(events)
                .forEach((position, event) -> session.transcript()
                        .during(position, position == 0 ? this::begin : () -> apply(event), () -> progress.latest));
    }

    private void begin() {
        if (session.isRepair()) {
            progress.step = DesignPhase.DESIGN;
            progress.current = interview.dive(first.dive());
            interviewer.say(
                    progress.current
                                    .map(dive -> session.fitted(dive).ask() + " ")
                                    .orElse("") + "Fix your design first.",
                    progress.latest);
        } else {
            interviewer.say(interview.opening(), progress.latest);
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
            } else if (event instanceof DesignEvent.Talk
                    || event instanceof DesignEvent.Say
                    || event instanceof DesignEvent.Dictate) {
                events.remove(position);
            }
            if (event.isMessage()) {
                return;
            }
        }
    }

    /// A reader needs a mock round. Without one, the multiple-choice questions still count.
    private void upgrade() {
        boolean wasInQuiz = progress.step == DesignPhase.DEEP_DIVE
                && session.walkthrough().open().isPresent();
        progress.rules = DesignRuleVersion.CURRENT;
        progress.needsReader |= !session.mockRound().isEmpty();
        if (wasInQuiz && progress.needsReader) {
            askNextQuestion();
        }
    }

    private void apply(TimedEvent<DesignEvent> timed) {
        if (!session.isOver()) {
            progress.latest = timed.at();
        }
        switch (timed.event()) {
            case DesignEvent.Begin _, DesignEvent.Withdraw _ -> {}
            case DesignEvent.Upgrade _ -> upgrade();
            case DesignEvent.Talk talk -> talk(talk);
            case DesignEvent.Say(MatchedMessage message) -> convert(message);
            case DesignEvent.Estimate(String id, String text) -> estimate(id, text);
            case DesignEvent.Dictate(String id, String text) -> estimate(id, text);
            case DesignEvent.Draw(String text) -> draw(text);
            case DesignEvent.Note(String api, String data) -> progress.written.putAll(Map.of("api", api, "data", data));
            case DesignEvent.Go(DesignPhase to) -> moveTo(to);
            case DesignEvent.Choose choice -> {
                session.practice().hear(choice);
                session.walkthrough().hear(choice).ifPresent(answer -> {
                    interviewer.hearChoice(answer, progress.latest);
                    askNextQuestion();
                });
            }
            case DesignEvent.Run run -> recordRun(run);
            case DesignEvent.Next _ -> next();
            case DesignEvent.Measure measure -> progress.measured.putAll(measure.outcomes());
            case DesignEvent.End ended -> progress.end = Optional.of(ended);
            case DesignEvent.Rehearse _ -> progress.isRehearsal = true;
            case DesignEvent.Guess guessed -> progress.guess = Optional.of(guessed.guess());
        }
    }

    private void next() {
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
        progress.wrappedUp = progress.wrappedUp.or(() -> Optional.of(progress.latest));
        progress.invariant =
                session.invariants().stream().filter(this::needsAsking).findFirst();
        interviewer.say(
                progress.invariant.map(it -> it.question(session)).orElse(DesignInterviewer.WRAP_UP), progress.latest);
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
        return !(wasDiscussed || wasJustSkipped) || invariant.risk(session).isPresent();
    }

    private void talk(DesignEvent.Talk talk) {
        Reply reply = talk.reply();
        progress.asked.addAll(reply.facts());
        if (talk.isMessage()) {
            file(talk.text(), !talk.explains(), talk.covered());
        }
        session.transcript().add(talk, progress.latest);
        boolean modelAsks = !reply.model().isEmpty()
                && reply.help() == 0
                && reply.words().endsWith("?")
                && !OFFER.matcher(reply.words()).find();
        boolean challenges = reply.move() == Move.CHALLENGE && progress.step == DesignPhase.DEEP_DIVE;
        if (talk.explains() && (modelAsks || challenges)) {
            discussion.awaitReply(session.scope(), session.phase(), reply.words());
        }
        noteProbe(reply);
    }

    private void noteProbe(Reply reply) {
        if (reply.move() == Move.PROBE && reply.topic() instanceof Topic.Criterion criterion) {
            discussion.probed(session.scope(), session.phase(), new Probe(criterion.id(), reply.words()));
        }
    }

    private void convert(MatchedMessage message) {
        boolean afterMenu = session.lines().getLast().topic() instanceof Topic.Guess;
        progress.asked.addAll(message.facts());
        file(message.text(), message.asks(), message.covered());
        session.transcript().add(Line.candidate(message.text()), progress.latest);
        var then = new MatchedMessageReplies.Moment(
                progress.rules,
                facts(message.facts()).map(HiddenRequirement::answer).collect(Collectors.joining(" ")),
                facts(message.maybe()).map(fact -> fact.asks().getFirst()).toList(),
                afterMenu,
                session.scope(),
                session.scale()::fill,
                session::nextProbe);
        for (Reply reply : oldReplies.to(message, then)) {
            session.transcript().say(reply, progress.latest);
            noteProbe(reply);
        }
    }

    private Stream<HiddenRequirement> facts(List<String> ids) {
        return interview.facts(session.level()).stream().filter(fact -> ids.contains(fact.id()));
    }

    /// Files a message under the current step and deep dive.
    private void file(String text, boolean asks, List<String> covered) {
        discussion.hear(text, asks, covered, session.lines().size(), session.phase(), session.scope());
    }

    private void estimate(String id, String text) {
        progress.estimates.put(id, text);
        interviewer.noticeSlips(session.grades(), () -> session.groundwork(progress.estimates), progress.latest);
    }

    private void draw(String board) {
        progress.board = board;
        String text = DiagramLayout.without(board);
        boolean onlyMoved = !text.equals(board) && text.strip().equals(progress.drawing.strip());
        if (onlyMoved) {
            return;
        }
        progress.drawing = text;
        progress.current.ifPresent(dive -> discussion.drew(dive, text));
        if (progress.step.compareTo(DesignPhase.DESIGN) < 0) {
            moveTo(DesignPhase.DESIGN);
        }
        if (progress.step.compareTo(DesignPhase.DESIGN) >= 0 && progress.beforeDrawing.isEmpty()) {
            progress.beforeDrawing = Optional.of(progress.snapshot());
        }
    }

    private void moveTo(DesignPhase to) {
        boolean movesForward = to.compareTo(progress.step) > 0;
        boolean beginsDrawing =
                progress.step.compareTo(DesignPhase.DESIGN) < 0 && to.compareTo(DesignPhase.DESIGN) >= 0;
        // Interviews without randomized numbers predate this check.
        if (beginsDrawing
                && progress.beforeDrawing.isEmpty()
                && !first.numbers().isEmpty()
                && interviewer.doubts(session.groundwork(progress.estimates), progress.latest)) {
            progress.step = DesignPhase.ESTIMATE;
            return;
        }
        if (to == DesignPhase.DEEP_DIVE
                && progress.step == DesignPhase.DESIGN
                && progress.atPeak
                        .filter(run -> interviewer.objects(run, session.budget(), progress.latest))
                        .isPresent()) {
            return;
        }
        progress.step = to;
        if (to == DesignPhase.DESIGN) {
            progress.runs.forgetUntested();
        }
        if (to.compareTo(DesignPhase.DESIGN) >= 0 && !progress.drawing.isEmpty() && progress.beforeDrawing.isEmpty()) {
            progress.beforeDrawing = Optional.of(progress.snapshot());
        }
        if (movesForward && to == DesignPhase.DEEP_DIVE) {
            remindOfNotes();
            askNextQuestion();
        } else if (movesForward && to == DesignPhase.WRAP_UP) {
            wrapUp();
        } else if (movesForward) {
            interviewer.begin(to, progress.asked, progress.latest);
        }
    }

    private void remindOfNotes() {
        boolean drewTables = DiagramShapeExtractor.of(progress.drawing).orElse(List.of()).stream()
                .anyMatch(shape -> !shape.setting("tables").isBlank());
        boolean missing = Stream.of(DesignDiscussion.API, DesignDiscussion.DATA)
                .filter(topic -> !(drewTables && topic.equals(DesignDiscussion.DATA)))
                .anyMatch(topic -> session.written(topic).isBlank() && !discussion.noticed(topic));
        if (session.needsReader() && missing && discussion.dives().isEmpty()) {
            interviewer.say(
                    "If you haven't given me both your API and your tables, write them down before we finish.",
                    progress.latest);
        }
    }

    private void askNextQuestion() {
        Optional<WalkthroughQuiz.Question> open = session.walkthrough().open();
        if (open.isPresent()) {
            interviewer.say(open.get().ask(), progress.latest);
            return;
        }
        progress.current = interview.deepDives(session.level()).stream()
                .filter(dive -> progress.runs.first(dive).isEmpty() && !progress.passed.contains(dive.id()))
                .filter(dive -> dive.event().isPresent() || !session.isAnswered(dive))
                .filter(session::isUnlocked)
                .findFirst();
        progress.current.ifPresentOrElse(dive -> interviewer.say(ask(dive), progress.latest), this::wrapUp);
    }

    private String ask(DeepDiveQuestion dive) {
        progress.wrappedUp = Optional.empty();
        return discussion.ask(session.fitted(dive), session.lines().size(), progress.drawing);
    }

    private void recordRun(DesignEvent.Run event) {
        var run = new DiveRun(event.predicted(), event.outcome(), event.unmet(), progress.latest);
        Optional<DeepDiveQuestion> dive = interview.dive(event.dive());
        if (dive.isEmpty()) {
            progress.atPeak = Optional.of(run);
            return;
        }
        progress.runs.add(dive.get(), run, () -> session.fitted(dive.get()));
        discussion.dropProbe(event.dive());
        progress.current = dive;
        progress.step = DesignPhase.DEEP_DIVE; // where its result is shown
        boolean failed = session.failed(dive.get(), run);
        interviewer.comment(
                dive.get(), run, failed, session.needsReader() && (failed || !session.isAnswered(dive.get())));
    }
}
