package onsite.incident.shift;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.coach.memory.Rating;
import onsite.coach.session.SessionResult;
import onsite.coach.session.SessionState;
import onsite.coach.session.TimedEvent;
import onsite.exercise.interview.Grade;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.AuthoredActionOutcome;
import onsite.incident.drill.Drill;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;
import onsite.incident.shift.EvaluatedAction.Outcome;

/// A drill as an interview, without a running shop: the candidate asks and acts, and a scripted interviewer answers
/// from the drill's file. The interviewer's lines are derived from the stored events.
public final class DrillConversation implements SessionState {

    private static final int FOLLOW_UPS = 2;

    /// @param choices suggested questions that the candidate can send, if theirs was ambiguous
    public record Line(boolean candidate, String text, List<String> choices) {

        public Line {
            choices = List.copyOf(choices);
        }
    }

    /// @param yours the candidate's answer; empty if there was none
    public record Answer(Drill.FollowUp question, String yours) {}

    private final Drill drill;
    private final List<ShiftEvent> events;
    private final Instant latest;
    private final List<Line> lines = new ArrayList<>();
    private final List<IncidentSignal> heard = new ArrayList<>();
    private final List<OperatorAction> actions = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();
    private Optional<ShiftEvent.Cause> cause = Optional.empty();
    private boolean askedBeforeFix;

    public DrillConversation(Drill drill, List<TimedEvent<ShiftEvent>> timed) {
        this.drill = drill;
        events = timed.stream().map(TimedEvent::event).toList();
        latest = timed.getLast().at();
        reply(
                "You're on call for an online tea shop. It has a catalog service, orders, payments, a mailer and one database. A colleague left you this note: “"
                        + drill.handover().strip().replace('\n', ' ')
                        + "”");
        reply(drill.question());
        for (ShiftEvent event : events) {
            switch (event) {
                case ShiftEvent.Say say -> said(say);
                case ShiftEvent.Action action ->
                    OperatorAction.tryParse(action.command()).ifPresent(this::acted);
                case ShiftEvent.Cause named -> named(named);
                default -> {}
            }
        }
    }

    private void reply(String text) {
        lines.add(new Line(false, text, List.of()));
    }

    private void said(ShiftEvent.Say event) {
        lines.add(new Line(true, event.text(), List.of()));
        if (cause.isPresent()) {
            answers.add(event.text());
            reply(nextQuestion());
            return;
        }
        Optional<IncidentSignal> signal = drill.signals().stream()
                .filter(each -> each.id().equals(event.signal().orElse("")))
                .findFirst();
        List<String> maybe = event.maybe().orElse("").lines().toList();
        if (signal.isPresent()) {
            heard.add(signal.get());
            askedBeforeFix |= signal.get().decides() && !outcomes.contains(Outcome.FIXED);
            reply((drill.isFixedOnPaper(actions) ? "This is how it looked before your fix. " : "")
                    + signal.get().says());
        } else if (!maybe.isEmpty()) {
            lines.add(new Line(false, maybe.size() == 1 ? "Do you mean this?" : "Do you mean one of these?", maybe));
        } else {
            reply("I don't have anything on that. Ask about something you could look at, or choose an action below.");
        }
    }

    private void acted(OperatorAction action) {
        lines.add(new Line(true, "I'd " + action.words() + ".", List.of()));
        boolean gone = drill.isFixedOnPaper(actions);
        boolean undoes = EvaluatedAction.undoes(action, actions);
        boolean again = actions.contains(action);
        actions.add(action);
        Optional<AuthoredActionOutcome> remedy = drill.remedy(action);
        Optional<ActionEffect> effect = remedy.map(AuthoredActionOutcome::effect);
        Optional<String> damage = EvaluatedAction.damage(drill, action);
        if (action.verb() == ActionType.REFUND) {
            boolean owed = drill.scenario().alert().of() == UserJourney.STATEMENT;
            outcome(
                    owed ? Outcome.TIDIED : Outcome.NOTHING,
                    owed
                            ? "Good. Everybody who has paid too much so far gets it back."
                            : "Nobody is waiting for a refund.");
        } else if (damage.isPresent()) {
            Optional<String> authorsNote = gone ? Optional.empty() : remedy.map(AuthoredActionOutcome::says);
            outcome(Outcome.HARMED, authorsNote.orElse(damage.get()));
        } else if (!gone && drill.isFixedOnPaper(actions)) {
            outcome(
                    Outcome.FIXED,
                    remedy.filter(it -> it.effect() == ActionEffect.FIXES)
                            .map(AuthoredActionOutcome::says)
                            .orElse("That works."));
        } else if (gone && !drill.isFixedOnPaper(actions)) {
            outcome(Outcome.HARMED, "Now the problem is back.");
        } else if (gone) {
            boolean sound = undoes
                    || !again
                            && effect.filter(it -> it == ActionEffect.FIXES || it == ActionEffect.HELPS)
                                    .isPresent();
            outcome(sound ? Outcome.TIDIED : Outcome.NOTHING, "Done. You had already dealt with the cause.");
        } else if (remedy.isPresent()) {
            outcome(outcome(remedy.get().effect()), remedy.get().says());
        } else {
            outcome(undoes ? Outcome.TIDIED : Outcome.NOTHING, "Done, but that doesn't remove the cause. What else?");
        }
    }

    private static Outcome outcome(ActionEffect effect) {
        return switch (effect) {
            case FIXES, HELPS -> Outcome.HELPED;
            case RETURNS -> Outcome.RETURNED;
            case NOTHING -> Outcome.NOTHING;
            case HURTS -> Outcome.HARMED;
        };
    }

    private void outcome(Outcome outcome, String says) {
        outcomes.add(outcome);
        reply(says);
    }

    private void named(ShiftEvent.Cause event) {
        cause = Optional.of(event);
        List<String> chosen = diagnosis().parts().stream()
                .map(GradedDiagnosis.Part::chosen)
                .filter(label -> !label.isEmpty())
                .toList();
        lines.add(new Line(
                true,
                chosen.isEmpty() ? "I don't know the cause." : "My diagnosis: " + String.join("; ", chosen) + ".",
                List.of()));
        reply("Here's what happened. " + drill.cause().says());
        reply(nextQuestion());
    }

    private List<Drill.FollowUp> followUps() {
        return drill.followUps().stream().limit(FOLLOW_UPS).toList();
    }

    private String nextQuestion() {
        return hasQuestionsLeft() ? followUps().get(answers.size()).asks() : "Thanks, that's all I have.";
    }

    public boolean hasQuestionsLeft() {
        return answers.size() < followUps().size();
    }

    public Drill drill() {
        return drill;
    }

    public List<Line> lines() {
        return List.copyOf(lines);
    }

    public boolean hasNamedCause() {
        return cause.isPresent();
    }

    @Override
    public String mockRound() {
        return events.getFirst() instanceof ShiftEvent.Begin begin
                ? begin.round().orElse("")
                : "";
    }

    @Override
    public Optional<Grade> guess() {
        return ShiftEvent.last(events, ShiftEvent.Guess.class).flatMap(event -> Grade.of(event.guess()));
    }

    @Override
    public SessionResult result() {
        var score = new DrillConversationScore(this);
        int seconds = Math.min(events.getLast().second(), 120 * drill.minutes());
        return new SessionResult(
                score.points(),
                score.vote(),
                List.of(score.headline()),
                rating().level(),
                rating().reason(),
                DrillRating.practiceTime(seconds),
                latest);
    }

    @Override
    public boolean isOver() {
        return ShiftEvent.last(events, ShiftEvent.End.class).isPresent();
    }

    /// Whether the candidate did enough to be graded.
    public boolean counts() {
        return !heard.isEmpty() || !actions.isEmpty() || cause.isPresent();
    }

    public GradedDiagnosis diagnosis() {
        return GradedDiagnosis.of(drill, cause);
    }

    /// Returns the signals that point to the root cause: those that the candidate asked for, or the rest.
    public List<IncidentSignal> decisive(boolean asked) {
        return drill.signals().stream()
                .filter(signal -> signal.decides() && heard.contains(signal) == asked)
                .toList();
    }

    /// The actions that did no lasting good.
    public List<OperatorAction> wasted() {
        return IntStream.range(0, actions.size())
                .filter(at -> outcomes.get(at).isWasted())
                .mapToObj(actions::get)
                .toList();
    }

    public List<Answer> answers() {
        return IntStream.range(0, drill.followUps().size())
                .mapToObj(at -> new Answer(drill.followUps().get(at), at < answers.size() ? answers.get(at) : ""))
                .toList();
    }

    public DrillRating rating() {
        boolean fixed = drill.isFixedOnPaper(actions);
        boolean helped = IntStream.range(0, actions.size())
                .anyMatch(at -> outcomes.get(at) == Outcome.HELPED
                        && actions.subList(at + 1, actions.size()).stream()
                                .noneMatch(later -> EvaluatedAction.undoes(later, List.of(actions.get(at)))));
        return new DrillRating(
                fixed || helped,
                fixed,
                diagnosis().isRight(),
                !decisive(true).isEmpty(),
                Collections.frequency(outcomes, Outcome.HARMED),
                wasted().size(),
                false,
                askedBeforeFix || decisive(true).isEmpty() ? 0 : EvaluatedAction.tries(outcomes),
                List.of());
    }

    /// Returns the unmet conditions for a strong yes, other than points.
    public List<String> lacks() {
        List<String> lacks = new ArrayList<>();
        if (rating().level() != Rating.EASY) {
            lacks.add("a complete diagnosis");
            lacks.add("a fix without wasted steps");
        }
        if (hasQuestionsLeft()) {
            lacks.add("an answer to every follow-up question");
        }
        return lacks;
    }
}
