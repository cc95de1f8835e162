package onsite.app.interview.debrief;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.rounds.ConversationLine;
import onsite.exercise.InterviewerNotes;
import onsite.interviewer.Move;

/// A follow-up question about finished work, with the candidate's answer and a strong one.
///
/// @param yours may be empty
/// @param strong in Markdown; empty for a question in a model's own words
public record FollowUpPair(String question, String yours, String strong) {

    /// Those that were asked, and then the other prepared ones.
    public static List<FollowUpPair> of(List<ConversationLine> lines, List<InterviewerNotes.Question> prepared) {
        List<FollowUpPair> pairs = new ArrayList<>();
        List<InterviewerNotes.Question> unasked = new ArrayList<>(prepared);
        for (int i = 0; i < lines.size(); i++) {
            ConversationLine line = lines.get(i);
            if (line.line().move() == Move.FOLLOW_UP) {
                Optional<InterviewerNotes.Question> match = unasked.stream()
                        .filter(each -> line.line().words().contains(each.question()))
                        .findFirst();
                match.ifPresent(unasked::remove);
                pairs.add(new FollowUpPair(
                        match.map(InterviewerNotes.Question::question)
                                .orElse(line.line().words()),
                        answer(lines.subList(i + 1, lines.size())),
                        match.map(InterviewerNotes.Question::answer).orElse("")));
            }
        }
        unasked.forEach(each -> pairs.add(new FollowUpPair(each.question(), "", each.answer())));
        return pairs;
    }

    private static String answer(List<ConversationLine> after) {
        return after.stream()
                .takeWhile(line -> line.mine() || line.line().move().isAside())
                .filter(ConversationLine::mine)
                .map(line -> line.line().words())
                .collect(Collectors.joining("\n\n"));
    }
}
