package onsite.app.mock;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.practice.Recommendation;
import onsite.app.rounds.DebriefView;
import onsite.app.rounds.VoteGuessView;
import onsite.app.submissions.SubmissionResultView;
import onsite.coach.session.ScoreRow;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Rubric;

/// The view model of the debrief after a mock round.
///
/// @param onward the URL of its loop; empty for a single round
/// @param next empty for a round of a loop
/// @param failing an input on which the code failed, if that's the weakest moment
/// @param remark the interviewer's comment
/// @param own the candidate's self-assigned grades, by criterion
/// @param settled false while the judge is still working
/// @param counts whether the round counts; if not, its points are collapsed
public record RoundDebrief(
        DebriefView debrief,
        String address,
        Optional<String> onward,
        Optional<Recommendation> next,
        Optional<SubmissionResultView.Evidence> failing,
        String remark,
        List<Part> parts,
        Optional<Rubric> rubric,
        Map<String, Grade> own,
        boolean settled,
        boolean counts) {

    /// The page on which the candidate first guesses the result.
    ///
    /// @param undoMillis how long the candidate can still undo the end of the round
    public record Guess(VoteGuessView guess, String address, long undoMillis) {}

    /// One exercise of the round.
    ///
    /// @param rows its own table, if the round has several exercises
    /// @param yours the candidate's approach or notes
    /// @param strong the points of a strong answer
    /// @param stories which of the candidate's stories fit; empty if the question doesn't ask for one
    /// @param followUps each with its answer, if it has one
    /// @param stages how long each one took; may be empty
    /// @param open whether to expand the comparison, because there's nothing else to show
    public record Part(
            String name,
            List<ScoreRow> rows,
            String yours,
            List<String> strong,
            String stories,
            List<InterviewerNotes.Question> followUps,
            List<InterviewConversation.Line> lines,
            String stages,
            boolean open) {}
}
