package onsite.app.mock;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.rounds.DebriefView;
import onsite.app.web.Html;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Rubric;

/// The view model of the interviewer's page.
///
/// @param round the round shown: the latest one started, unless another was chosen; empty before the first
public record InterviewerView(
        String token,
        String company,
        String level,
        boolean candidateThere,
        List<String> style,
        List<Tab> rounds,
        Optional<Round> round) {

    /// The tab of a round that has started.
    ///
    /// @param address for the newest round, a URL that follows the candidate to the next round
    public record Tab(String address, String label, boolean shown) {}

    /// @param scripts of each exercise, in order
    /// @param code the latest text in the candidate's editor
    /// @param effect explains how the saved grades affect the result
    public record Round(
            int number,
            String title,
            String state,
            boolean over,
            String used,
            int minutes,
            boolean ticking,
            long usedSeconds,
            String stage,
            List<String> lookedFor,
            List<Script> scripts,
            String code,
            String codeLanguage,
            Optional<Rubric> rubric,
            Map<String, Grade> grades,
            List<DebriefView.Row> measured,
            String remark,
            String effect) {}

    /// @param clarifications with their answers
    /// @param typed questions in the candidate's own words
    public record Script(
            int item,
            String type,
            String name,
            boolean current,
            Html asks,
            String code,
            List<Answer> clarifications,
            List<String> typed,
            List<Hint> hints,
            List<Answer> followUps,
            List<String> touches,
            Optional<CodingView> coding,
            String notes,
            List<String> said) {}

    public record Answer(String question, Html answer, boolean asked) {}

    public record Hint(int index, Html text, boolean out) {}

    public InterviewerView {
        style = List.copyOf(style);
        rounds = List.copyOf(rounds);
    }
}
