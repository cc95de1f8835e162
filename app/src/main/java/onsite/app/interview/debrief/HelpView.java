package onsite.app.interview.debrief;

import java.util.List;
import java.util.TreeMap;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.platform.html.Html;
import onsite.app.platform.rounds.ConversationLine;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;

/// One piece of help, for the debrief.
///
/// @param at the time on its exercise's clock
/// @param label what it was, and whether it counted
public record HelpView(String at, String label, Html words) {
    /// The hints and nudges of one exercise, in order.
    static List<HelpView> of(InterviewConversation conversation) {
        RoundExerciseState item = conversation.item();
        var all = new TreeMap<Integer, HelpView>();
        for (ConversationLine line : conversation.lines()) {
            if (line.line().move() == Move.HINT) {
                all.put(line.seq(), new HelpView(HumanFormat.clock(item.at(line.seq())), "Hint", line.text()));
            }
        }
        item.replies().forEach((seq, reply) -> {
            if (reply.help() > 0) {
                String kind = reply.help() == Reply.NUDGE ? "Nudge" : "Part of the answer";
                boolean isCase = item.counterexamples().contains(seq);
                String label = isCase ? "A case that your code failed" : kind;
                if (item.countedHelp().contains(seq)) {
                    label += ", counted as a hint";
                } else if (!isCase) {
                    label += ", free";
                }
                Html words =
                        ConversationLine.reply(seq, reply.said().orElseThrow()).text();
                all.put(seq, new HelpView(HumanFormat.clock(item.at(seq)), label, words));
            }
        });
        return List.copyOf(all.values());
    }
}
