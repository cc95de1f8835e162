package onsite.app.platform.report;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.HighlightedDiff;
import onsite.app.platform.registry.Recommendation;
import onsite.exercise.Problem;

/// The view model of one run's result: the verdict, then its evidence, most useful first.
///
/// @param scope `all`, `samples` or `custom`
/// @param verdict empty while it's being judged, and if judging was never requested
/// @param pending whether the verdict is still being computed
/// @param explaining what the judge is doing to explain the verdict, as a sentence; empty when it has finished. The
///     page only shows complete evidence, to avoid layout shifts
/// @param gist a sentence beside the verdict; may be empty
/// @param slow whether the time complexity is the main finding, so its chart starts expanded
/// @param facts such as tests passed, time and memory
/// @param next the recommendation once the problem is solved
/// @param variations follow-up problems, once this one is solved
/// @param address the problem's URL; empty in a mock round, where the interviewer gives the hints
/// @param hinted whether the exercise has hints at that URL
/// @param pasted empty unless it's a verdict on a pasted problem
/// @param comesBack a sentence about the next review; may be empty
public record SubmissionResultView(
        String id,
        String scope,
        String language,
        Optional<VerdictBadge> verdict,
        boolean pending,
        String explaining,
        String gist,
        boolean slow,
        List<Fact> facts,
        String message,
        Optional<Integer> line,
        List<CompilerMessageView> messages,
        List<Evidence> evidence,
        List<Case> cases,
        Optional<ComplexityClaimView> statement,
        Optional<ComplexityChart> growth,
        Optional<ComplexityChart> memory,
        String printed,
        Optional<Recommendation> next,
        List<Problem> variations,
        String address,
        boolean hinted,
        Optional<Pasted> pasted,
        Optional<String> fallback,
        String comesBack) {

    /// @param caveat who wrote the tests
    /// @param dispute the URL of the page that disputes its failing test; empty if there's no test to dispute
    public record Pasted(String caveat, String dispute) {}

    public record Fact(String name, String value) {}

    /// An input with its expected and actual output.
    ///
    /// @param id of the element that holds the input's text
    /// @param title such as `Smallest failing input`
    /// @param whole false if the input was too long to store, and `input` is truncated
    /// @param pictures from [ExamplePictures]
    public record Evidence(
            String id,
            String title,
            String input,
            boolean whole,
            Optional<HighlightedDiff> expected,
            Optional<HighlightedDiff> actual,
            String pictures) {}

    /// The result of one sample or custom input.
    public record Case(
            String name,
            VerdictBadge verdict,
            boolean open,
            String time,
            Optional<Evidence> evidence,
            String message,
            String printed) {}

    /// Whether it passed all tests, and not only the samples.
    public boolean solved() {
        return scope.equals("all") && verdict.filter(VerdictBadge::accepted).isPresent();
    }

    /// Whether it has a failure to show, which comes before the next step. Accepted code can have
    /// one in a follow-up.
    public boolean hasFinding() {
        return !message.isEmpty() || !evidence.isEmpty();
    }

    public SubmissionResultView {
        facts = List.copyOf(facts);
        messages = List.copyOf(messages);
        evidence = List.copyOf(evidence);
        cases = List.copyOf(cases);
        variations = List.copyOf(variations);
    }
}
