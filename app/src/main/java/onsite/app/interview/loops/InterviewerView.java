package onsite.app.interview.loops;

import java.util.List;
import java.util.Optional;
import onsite.app.interview.conversation.ConversationLine;
import onsite.app.interview.debrief.RoundDebrief;
import onsite.app.interview.mock.CodingView;
import onsite.app.interview.mock.RoundTimer;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.store.Draft;
import onsite.exercise.InterviewerNotes;
import onsite.interviewer.Intent;

/// The view model of the interviewer's page.
///
/// @param round the round shown: the latest one started, unless another was chosen; empty before the first
public record InterviewerView(
        InterviewLoopState loop, boolean candidateThere, List<String> style, List<Tab> rounds, Optional<Round> round) {

    /// The tab of a round that has started.
    ///
    /// @param address for the newest round, a URL that follows the candidate to the next round
    public record Tab(String address, String label, boolean shown) {}

    /// @param scripts of each exercise, in order
    /// @param code the latest text in the candidate's editor
    public record Round(
            RoundTimer timer,
            List<String> lookedFor,
            List<Script> scripts,
            Optional<Draft> code,
            RoundDebrief debrief) {}

    /// @param asks Markdown
    /// @param code for the candidate to read; may be empty
    public record Script(
            RoundExerciseState item,
            String type,
            String name,
            String asks,
            String code,
            InterviewerNotes notes,
            Optional<CodingView> coding,
            List<ConversationLine> lines) {
        /// Whether the notes would give away a coding problem that isn't solved yet.
        public boolean hidesSolution() {
            return coding.filter(it -> it.mock().sessions().accepted(item).isEmpty())
                    .isPresent();
        }

        /// The candidate's messages that matched no prepared question.
        public List<String> typed() {
            return item.asked().stream()
                    .filter(it -> it.index().isEmpty() && it.intent() != Intent.ANSWER)
                    .filter(it -> item.reply(it.seq()).facts().isEmpty()
                            || !it.intent().asks())
                    .map(RoundExerciseState.Asked::text)
                    .toList();
        }
    }

    public String token() {
        return loop.link().text();
    }
}
