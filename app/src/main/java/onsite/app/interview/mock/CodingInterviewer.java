package onsite.app.interview.mock;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.app.platform.modelclient.TurnDecision;
import onsite.app.platform.roundformats.ClarifyingQuestions;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundExerciseState.Approach;
import onsite.app.platform.rounds.RoundExerciseState.Costs;
import onsite.app.platform.rounds.RoundExerciseState.Intent;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Problem;
import onsite.localmodels.questions.KeywordMatcher.Match;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Prober;
import onsite.rubrics.Turn;

/// Decides how the interviewer replies to a message about a coding problem, and stores both. The candidate or a model
/// says whether it's a question; what an explanation is about follows from the state of the round.
final class CodingInterviewer {
    /// Few, so that the candidate gets to code.
    private static final int PROBES_MAX = 2;

    private static final Pattern TIME =
            Pattern.compile("\\bo\\(([^)]*)\\)(?!\\W*(?:of )?(?:extra |additional )?(?:space|memory))");

    enum Purpose {
        ASK,
        EXPLAIN
    }

    private final RoundExerciseRequest request;
    private final RoundExerciseState item;
    private final Problem problem;
    private final ScriptedInterviewerReplies script;
    private final String text;
    private final TurnDecision decision;
    private final Turn turn;

    /// Blocks until a model has decided about the message, if there is a model.
    CodingInterviewer(RoundExerciseRequest request, String text) {
        this.request = request;
        this.item = request.item();
        this.problem = request.problem();
        this.script = new ScriptedInterviewerReplies(problem, item);
        this.text = text;
        this.decision = request.decide(text);
        this.turn = decision.turn().orElse(Turn.NONE);
    }

    /// Handles a message from the box.
    ///
    /// @param chosen empty if the candidate pressed neither button
    void message(Optional<Purpose> chosen) {
        boolean asks = chosen.map(purpose -> purpose == Purpose.ASK)
                .orElseGet(() -> turn.probe().isEmpty()
                        && (turn.isQuestion()
                                || text.endsWith("?")
                                || ClarifyingQuestions.quoted(text, ClarifyingQuestions.of(problem))
                                        .isPresent()));
        InterviewerReply reply = InterviewerReply.of(turn, decision.failure(), true);
        if (!asks) {
            explanation(reply);
        } else if (turn.isQuestion()) {
            add(turn.hint() && turn.facts().isEmpty() ? Intent.STUCK : Intent.QUESTION, reply);
        } else {
            match(reply);
        }
    }

    /// Handles the form for an approach.
    void approach(Costs costs) {
        approach(costs, InterviewerReply.of(turn, decision.failure(), false));
    }

    private void match(InterviewerReply reply) {
        Match meant =
                ClarifyingQuestions.meant(request.mock().app().understanding(), text, ClarifyingQuestions.of(problem));
        boolean afterMenu =
                item.latestAsked().filter(last -> !last.maybe().isEmpty()).isPresent();
        request.add(new MockEvent.Asked(
                item.index(),
                text,
                meant.sure() ? OptionalInt.of(meant.questions().getFirst()) : OptionalInt.empty(),
                meant.sure() ? Optional.empty() : Optional.of(afterMenu ? List.of() : meant.questions()),
                Optional.empty(),
                Optional.of(reply)));
    }

    private void explanation(InterviewerReply reply) {
        var costs = new Costs(statedTime(text).map(ComplexityClass::notation).orElse(""), "");
        if (request.mock().sessions().accepted(item).isPresent()) {
            if (item.isExplained()) {
                add(item.complexity().isPresent() ? Intent.FOLLOW_UP : Intent.EXPLANATION, reply);
            } else {
                approach(costs, reply);
            }
        } else if (!item.submissions().isEmpty()) {
            add(Intent.DIAGNOSIS, reply);
        } else if (costs.time().isEmpty() && isAside()) {
            add(Intent.ASIDE, reply);
        } else if (item.approach().isEmpty() || script.doubts()) {
            approach(costs, reply);
        } else {
            add(Intent.REMARK, probing(reply, true));
        }
    }

    /// Whether a model found no approach in the message or, without one, the interviewer has just asked for an
    /// assumption.
    private boolean isAside() {
        if (decision.turn().isPresent()) {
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

    /// Adds the next prepared probe, until the first submission. A friend asks their own questions.
    ///
    /// @param described whether the candidate has given a whole approach, so that only a model would ask for its
    ///     steps
    private InterviewerReply probing(InterviewerReply reply, boolean described) {
        if (turn.unknown()
                || turn.hint()
                || !item.submissions().isEmpty()
                || request.mock().hasInterviewer(request.round())) {
            return reply;
        }
        Set<String> covered = new HashSet<>(turn.covered());
        item.covered().forEach(covered::add);
        covered.add("matches"); // there's no code yet
        if (described && decision.turn().isEmpty()) {
            covered.add("steps");
        }
        return new Prober(AnswerType.APPROACH.rubric(), request.mock().level(request.round()), PROBES_MAX, false)
                .next(item.probes(), covered, turn.probe())
                .map(probe -> reply.asking(probe, ""))
                .orElse(reply);
    }

    private void add(Intent intent, InterviewerReply reply) {
        request.add(MockEvent.Asked.typed(item.index(), text, intent, Optional.of(reply)));
    }
}
