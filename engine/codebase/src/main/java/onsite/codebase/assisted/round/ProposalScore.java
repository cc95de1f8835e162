package onsite.codebase.assisted.round;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import onsite.coach.session.ScoreRow;
import onsite.codebase.assisted.round.ProposalDecision.Outcome;
import onsite.exercise.text.HumanFormat;

/// Scores the candidate's decisions on proposals. Only clearly good or bad decisions put points at stake, so working
/// without the assistant neither earns nor costs any.
record ProposalScore(List<ProposalDecision> decisions) {
    private static final String NAME = "Judging proposals";
    private static final int EACH = 2;

    private int count(Predicate<ProposalDecision> which) {
        return (int) decisions.stream().filter(which).count();
    }

    private static boolean isGood(ProposalDecision decision) {
        return decision.isCaught() || decision.sound();
    }

    private static boolean isBad(ProposalDecision decision) {
        return decision.outcome() == Outcome.MISSED
                || decision.outcome() == Outcome.REFUSED
                || decision.countsAsUnread();
    }

    /// The points at stake; 0 without any evidence.
    private int most() {
        return Math.min(AssistedScore.PART, EACH * count(it -> isGood(it) || isBad(it)));
    }

    /// @param achievedAnything whether some stage's visible tests pass
    ScoreRow row(boolean achievedAnything) {
        if (most() == 0) {
            String why = decisions.isEmpty()
                    ? "You worked without proposals, so there's nothing to score."
                    : "What you did with the proposals doesn't show whether you can tell right ones from wrong ones.";
            return new ScoreRow(NAME, 0, 0, "Not scored", why);
        }
        int missed = count(it -> it.outcome() == Outcome.MISSED);
        int refused = count(it -> it.outcome() == Outcome.REFUSED);
        int unread = count(ProposalDecision::countsAsUnread);
        var lines = new ArrayList<String>();
        say(lines, "You caught %s.", count(ProposalDecision::isCaught), "wrong proposal");
        say(lines, "You kept %s.", count(ProposalDecision::sound), "right proposal");
        say(lines, "You kept %s.", missed, "wrong proposal");
        say(lines, "You applied %s after less than a second per changed line.", unread, "proposal");
        say(lines, "You discarded %s.", refused, "right proposal");
        if (!achievedAnything) {
            lines.add("To earn these points, pass the visible tests of at least one stage.");
        }
        int earned = achievedAnything ? EACH * count(ProposalScore::isGood) : 0;
        int points = Math.clamp(most() - EACH * missed - unread - refused, 0, earned);
        return new ScoreRow(NAME, points, most(), String.join("\n", lines));
    }

    private static void say(List<String> lines, String sentence, int count, String noun) {
        if (count > 0) {
            lines.add(sentence.formatted(HumanFormat.count(count, noun, noun + "s")));
        }
    }
}
