package onsite.migrations.drills;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.coach.memory.Rating;
import onsite.coach.session.RetiredSession.Message;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.AuthoredActionOutcome;
import onsite.incident.drill.Drill;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.EvaluatedAction;
import onsite.incident.shift.EvaluatedAction.Outcome;
import onsite.incident.shift.GradedDiagnosis;
import onsite.incident.shift.ShiftEvent;

/// Replays a conversation: the interviewer's replies, and what the candidate found out and fixed.
final class DrillConversation {
    private static final int FOLLOW_UPS = 2;

    private final Drill drill;
    private final List<Message> lines = new ArrayList<>();
    private final List<IncidentSignal> heard = new ArrayList<>();
    private final List<OperatorAction> actions = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();
    private Optional<ShiftEvent.Cause> cause = Optional.empty();
    private boolean askedBeforeFix;

    DrillConversation(Drill drill, List<JsonNode> events) {
        this.drill = drill;
        reply("You're on call for an online tea shop. It has a catalog service, orders, payments, a mailer and one"
                + " database. A colleague left you this note: “"
                + drill.handover().strip().replace('\n', ' ') + "”");
        reply(drill.question());
        for (JsonNode event : events) {
            switch (event.path("type").asText()) {
                case "Say" -> said(event);
                case "Action" ->
                    OperatorAction.tryParse(event.path("text").asText("")).ifPresent(this::acted);
                case "Cause" ->
                    named(new ShiftEvent.Cause(
                            0,
                            event.path("where").asText(),
                            event.path("what").asText(),
                            event.path("since").asText()));
                default -> {}
            }
        }
    }

    private void hear(String text) {
        lines.add(new Message("You", text));
    }

    private void reply(String text) {
        lines.add(new Message("Interviewer", text));
    }

    private void said(JsonNode event) {
        hear(event.path("text").asText());
        if (cause.isPresent()) {
            answers.add(event.path("text").asText());
            reply(nextQuestion());
            return;
        }
        Optional<IncidentSignal> signal = drill.signals().stream()
                .filter(each -> each.id().equals(event.path("signal").asText("")))
                .findFirst();
        long offered = event.path("maybe").asText("").lines().count();
        if (signal.isPresent()) {
            heard.add(signal.get());
            askedBeforeFix |= signal.get().decides() && !outcomes.contains(Outcome.FIXED);
            reply((isFixed() ? "This is how it looked before your fix. " : "")
                    + signal.get().says());
        } else if (offered > 0) {
            reply(offered == 1 ? "Do you mean this?" : "Do you mean one of these?");
        } else {
            reply("I don't have anything on that. Ask about something you could look at, or choose an action below.");
        }
    }

    /// No customers could be watched, so a rollback that the file says `hurts` was no fix.
    private boolean isFixed() {
        List<OperatorAction> harmless = actions.stream()
                .filter(action -> action.verb() != ActionType.ROLL_BACK || !drill.has(action, ActionEffect.HURTS))
                .toList();
        return drill.isFixedBy(actions) && drill.isFixedBy(harmless);
    }

    private void acted(OperatorAction action) {
        hear("I'd " + action.words() + ".");
        boolean gone = isFixed();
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
        } else if (!gone && isFixed()) {
            outcome(
                    Outcome.FIXED,
                    remedy.filter(it -> it.effect() == ActionEffect.FIXES)
                            .map(AuthoredActionOutcome::says)
                            .orElse("That works."));
        } else if (gone && !isFixed()) {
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
        hear(chosen.isEmpty() ? "I don't know the cause." : "My diagnosis: " + String.join("; ", chosen) + ".");
        reply("Here's what happened. " + drill.cause().says());
        reply(nextQuestion());
    }

    private List<Drill.FollowUp> followUps() {
        return drill.followUps().stream().limit(FOLLOW_UPS).toList();
    }

    private String nextQuestion() {
        return hasQuestionsLeft() ? followUps().get(answers.size()).asks() : "Thanks, that's all I have.";
    }

    private boolean hasQuestionsLeft() {
        return answers.size() < followUps().size();
    }

    List<Message> lines() {
        return List.copyOf(lines);
    }

    /// Whether the candidate did enough to be graded.
    boolean counts() {
        return !heard.isEmpty() || !actions.isEmpty() || cause.isPresent();
    }

    GradedDiagnosis diagnosis() {
        return GradedDiagnosis.of(drill, cause);
    }

    /// Returns the signals that point to the root cause: those that the candidate asked for, or the rest.
    List<IncidentSignal> decisive(boolean asked) {
        return drill.signals().stream()
                .filter(signal -> signal.decides() && heard.contains(signal) == asked)
                .toList();
    }

    /// The actions that did no lasting good.
    List<OperatorAction> wasted() {
        return IntStream.range(0, actions.size())
                .filter(at -> outcomes.get(at).isWasted())
                .mapToObj(actions::get)
                .toList();
    }

    /// To the follow-up questions, in order.
    List<String> answers() {
        return List.copyOf(answers);
    }

    DrillRating rating() {
        boolean fixed = isFixed();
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
    List<String> lacks() {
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
