package onsite.app.interview.mock;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundExerciseState.Approach;
import onsite.app.platform.rounds.RoundExerciseState.Costs;
import onsite.app.platform.rounds.RoundExerciseState.Intent;
import onsite.exercise.ComplexityClass;
import onsite.rubrics.Turn;

/// Replies to an explanation about a coding problem. The state of the round tells whether it's an approach, a diagnosis
/// or a remark.
final class CodingInterviewer {

    private static final Pattern TIME =
            Pattern.compile("\\bo\\(([^)]*)\\)(?!\\W*(?:of )?(?:extra |additional )?(?:space|memory))");

    private final RoundExerciseRequest request;
    private final RoundExerciseState item;
    private final ScriptedInterviewerReplies script;
    private final InterviewerTurn message;
    private final String text;

    CodingInterviewer(RoundExerciseRequest request, InterviewerTurn message) {
        this.request = request;
        this.item = request.item();
        this.script = new ScriptedInterviewerReplies(request.problem(), item);
        this.message = message;
        this.text = message.text();
    }

    /// Handles the form for an approach.
    void approach(Costs costs) {
        approach(costs, message.reply(false));
    }

    /// Handles an explanation from the message box.
    void explanation() {
        InterviewerReply reply = message.reply(true);
        var costs = new Costs(statedTime(text).map(ComplexityClass::notation).orElse(""), "");
        if (request.mock().sessions().accepted(item).isPresent()) {
            if (item.isExplained()) {
                message.store(item.complexity().isPresent() ? Intent.FOLLOW_UP : Intent.EXPLANATION, reply);
            } else {
                approach(costs, reply);
            }
        } else if (!item.submissions().isEmpty()) {
            message.store(Intent.DIAGNOSIS, reply);
        } else if (costs.time().isEmpty() && isAside()) {
            message.store(Intent.ASIDE, reply);
        } else if (item.approach().isEmpty() || script.doubts()) {
            approach(costs, reply);
        } else {
            message.store(Intent.REMARK, probing(reply, true));
        }
    }

    /// Whether a model found no approach in the message or, without one, the interviewer has just asked for an
    /// assumption.
    private boolean isAside() {
        if (message.modelTurn().isPresent()) {
            Turn turn = message.modelTurn().get();
            return turn.probe().isEmpty()
                    && (turn.hint()
                            || (item.approach().isEmpty() && turn.covered().isEmpty()));
        }
        return item.latestAsked()
                .filter(last -> last.intent() == Intent.QUESTION
                        && last.index().isEmpty()
                        && last.maybe().isEmpty())
                .filter(last -> item.reply(last.seq()).facts().isEmpty())
                .isPresent();
    }

    /// The time complexity that a text spells out, if it names exactly one.
    private static Optional<ComplexityClass> statedTime(String text) {
        List<String> named = TIME.matcher(
                        text.toLowerCase(Locale.ROOT).replace("²", "^2").replace("³", "^3"))
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList();
        return named.size() == 1 ? ComplexityClass.of(named.getFirst()) : Optional.empty();
    }

    /// Any approach unlocks running code, but only one that the interviewer doesn't challenge advances to the
    /// coding stage.
    private void approach(Costs costs, InterviewerReply reply) {
        boolean challenged = script.doubt(new Approach(Integer.MAX_VALUE, text, costs, false))
                .isPresent();
        // The box has no field for the complexity, so the interviewer asks for it after the probes.
        boolean unfinished = reply.correctable() && costs.time().isEmpty();
        InterviewerReply whole = !challenged || unfinished ? probing(reply, !unfinished) : reply;
        request.add(new MockEvent.Approach(item.index(), text, costs.time(), costs.space(), false, Optional.of(whole)));
        int stage = challenged ? 1 : CodingTranscript.CODE;
        if (item.stage() < stage && stage < request.mock().mocks().stages(item).size()) {
            request.add(new MockEvent.Stage(item.index(), stage));
        }
    }

    /// @param described whether the candidate has given a whole approach, so that only a model would ask for its
    ///     steps
    private InterviewerReply probing(InterviewerReply reply, boolean described) {
        Set<String> skipped = new HashSet<>();
        skipped.add("matches"); // there's no code yet
        if (described && message.modelTurn().isEmpty()) {
            skipped.add("steps");
        }
        return message.withProbe(reply, skipped);
    }
}
