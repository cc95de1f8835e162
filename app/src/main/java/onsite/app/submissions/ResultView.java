package onsite.app.submissions;

import java.util.List;
import java.util.Optional;
import onsite.app.practice.MessageView;
import onsite.app.practice.NextStep;
import onsite.app.web.Marked;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Problem;

/// The result of one run: the verdict, then its evidence, the most useful piece first.
///
/// @param scope `all`, `samples` or `custom`
/// @param verdict empty while it is being judged, and if nobody has asked for a verdict
/// @param pending whether the verdict will appear without further action
/// @param explaining what the judge is doing to explain the verdict, as a sentence; empty when it
///   has finished. The page shows the evidence only when it is complete, so that nothing moves
/// @param gist a sentence beside the verdict; may be empty
/// @param slow whether the time complexity is the main finding, so its chart starts open
/// @param facts such as tests passed, time and memory
/// @param timed the tests for [#times]; empty for a run on samples or custom input
/// @param next what to do now that the problem is solved
/// @param variations problems to offer now that this one is solved
/// @param address of the problem; empty in a mock round, where the interviewer gives the hints
/// @param hinted whether the exercise has hints at that address
public record ResultView(
        String id,
        String scope,
        String language,
        Optional<VerdictSign> verdict,
        boolean pending,
        String explaining,
        String gist,
        boolean slow,
        List<Fact> facts,
        String message,
        Optional<Integer> line,
        List<MessageView> messages,
        List<Evidence> evidence,
        List<Case> cases,
        Optional<StatementView> statement,
        Optional<GrowthChart> growth,
        Optional<GrowthChart> memory,
        List<CaseResult> timed,
        String printed,
        Optional<NextStep> next,
        List<Problem> variations,
        String address,
        boolean hinted) {

    public record Fact(String name, String value) {}

    /// An input with what was expected and what came.
    ///
    /// @param id of the element that holds the input's text
    /// @param title such as `Smallest failing input`
    /// @param whole false when the input was too long to be kept and `input` is its beginning
    public record Evidence(
            String id, String title, String input, boolean whole, Optional<Marked> expected, Optional<Marked> actual) {}

    /// One of the samples or of the candidate's own inputs.
    public record Case(
            String name,
            VerdictSign verdict,
            boolean open,
            String time,
            Optional<Evidence> evidence,
            String message,
            String printed) {}

    /// Whether it passed all tests, and not only the samples.
    public boolean solved() {
        return scope.equals("all") && verdict.filter(VerdictSign::accepted).isPresent();
    }

    /// Whether it has a failure to show, which comes before the next step. Accepted code can have
    /// one in a follow-up.
    public boolean hasFinding() {
        return !message.isEmpty() || !evidence.isEmpty();
    }

    /// Drawn on demand, because it has hundreds of bars, and only a submission's own page shows it.
    public TimeStrip times() {
        return TimeStrip.of(timed);
    }

    public ResultView {
        facts = List.copyOf(facts);
        messages = List.copyOf(messages);
        evidence = List.copyOf(evidence);
        cases = List.copyOf(cases);
        variations = List.copyOf(variations);
        timed = List.copyOf(timed);
    }
}
