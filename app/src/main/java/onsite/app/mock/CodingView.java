package onsite.app.mock;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import onsite.app.coding.ProblemView;
import onsite.app.rounds.RoundExerciseState;
import onsite.app.submissions.InitialEditorCode;
import onsite.app.submissions.ProblemStatement;
import onsite.app.submissions.SubmissionResultView;
import onsite.app.submissions.VerdictBadge;
import onsite.app.web.Html;

/// The view model of a coding exercise in a mock round.
///
/// @param statement without the constraints, because the candidate has to ask for them
/// @param approach empty until the candidate describes it; they can't run code before that
/// @param doubted whether the interviewer is waiting for a better approach
/// @param askedForCosts whether the interviewer has asked for the code's complexity
/// @param complexity as stated at the end
/// @param inputHelp how to write an input; empty if the sample says enough
/// @param sampleInput the first example's input
/// @param perCall whether the interviewer asks for the time per call
/// @param runs and submissions, newest first
/// @param result of the newest of them
public record CodingView(
        String slug,
        String name,
        ProblemStatement statement,
        int hintsLeft,
        Optional<RoundExerciseState.Approach> approach,
        boolean doubted,
        boolean askedForCosts,
        Optional<RoundExerciseState.Costs> complexity,
        List<OwnTest> tests,
        String inputHelp,
        String sampleInput,
        String sizeMeans,
        boolean perCall,
        List<InitialEditorCode> codes,
        String language,
        List<Run> runs,
        Optional<SubmissionResultView> result) {

    /// @param input in the notation of the examples
    public record OwnTest(String input, String expected) {}

    public record Run(String id, String title, VerdictBadge verdict) {}

    public CodingView {
        tests = List.copyOf(tests);
        codes = List.copyOf(codes);
        runs = List.copyOf(runs);
    }

    public List<ProblemView.ComplexityOption> growths() {
        return ProblemView.ComplexityOption.all();
    }

    /// The editor's configuration, as JSON that's safe inside a script element.
    public Html json(String session, int item, boolean live) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("session", session)
                .put("item", item)
                .put("live", live)
                .put("slug", slug)
                .put("language", language);
        return InitialEditorCode.script(json, codes);
    }
}
