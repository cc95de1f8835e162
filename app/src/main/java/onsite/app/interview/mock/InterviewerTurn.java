package onsite.app.interview.mock;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import onsite.app.platform.modelclient.TurnDecision;
import onsite.app.platform.roundformats.ClarifyingQuestions;
import onsite.app.platform.roundformats.InterviewScript;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundExerciseState.Intent;
import onsite.localmodels.questions.KeywordMatcher.Match;
import onsite.rubrics.Prober;
import onsite.rubrics.Turn;

/// The interviewer's reply to one message, in any format that has a script: it answers a question from the facts, or
/// probes an explanation. The candidate or a model says which of the two the message is.
final class InterviewerTurn {
    /// Few, so that the candidate gets to work.
    private static final int PROBES_MAX = 2;

    enum Purpose {
        ASK,
        EXPLAIN
    }

    private final RoundExerciseRequest request;
    private final RoundExerciseState item;
    private final InterviewScript.Brief brief;
    private final String text;
    private final TurnDecision decision;
    private final Turn turn;

    /// Blocks until a model has decided about the message, if there is a model.
    InterviewerTurn(RoundExerciseRequest request, String text) {
        this.request = request;
        this.item = request.item();
        this.brief = request.brief();
        this.text = text;
        this.decision = request.decide(text);
        this.turn = decision.turn().orElse(Turn.NONE);
    }

    String text() {
        return text;
    }

    /// Empty without a model.
    Optional<Turn> modelTurn() {
        return decision.turn();
    }

    /// The reply before any probe.
    ///
    /// @param correctable whether the candidate may say that they meant the message the other way
    InterviewerReply reply(boolean correctable) {
        return InterviewerReply.of(turn, decision.failure(), correctable);
    }

    /// For a message whose sender pressed neither button.
    Purpose likelyPurpose() {
        boolean looksLikeQuestion = turn.isQuestion()
                || text.endsWith("?")
                || ClarifyingQuestions.quoted(text, brief.facts()).isPresent();
        return looksLikeQuestion && turn.probe().isEmpty() ? Purpose.ASK : Purpose.EXPLAIN;
    }

    void answerQuestion() {
        if (turn.isQuestion()) {
            store(turn.hint() && turn.facts().isEmpty() ? Intent.STUCK : Intent.QUESTION, reply(true));
        } else {
            match(reply(true));
        }
    }

    void probeExplanation() {
        store(Intent.REMARK, withProbe(reply(true), Set.of()));
    }

    private void match(InterviewerReply reply) {
        Match meant = ClarifyingQuestions.meant(request.mock().app().understanding(), text, brief.facts());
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

    /// Adds the next prepared probe, until the first submission. A friend asks their own questions.
    ///
    /// @param skipped the rubric's topics that it must not ask about
    InterviewerReply withProbe(InterviewerReply reply, Set<String> skipped) {
        if (turn.unknown()
                || turn.hint()
                || !item.submissions().isEmpty()
                || request.mock().hasInterviewer(request.round())) {
            return reply;
        }
        Set<String> covered = new HashSet<>(skipped);
        covered.addAll(turn.covered());
        item.covered().forEach(covered::add);
        return new Prober(brief.rubric(), request.mock().level(request.round()), PROBES_MAX, false)
                .next(item.probes(), covered, turn.probe())
                .map(probe -> reply.asking(probe, ""))
                .orElse(reply);
    }

    void store(Intent intent, InterviewerReply reply) {
        request.add(MockEvent.Asked.typed(item.index(), text, intent, Optional.of(reply)));
    }
}
