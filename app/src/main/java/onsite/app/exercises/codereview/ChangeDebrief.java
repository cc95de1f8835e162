package onsite.app.exercises.codereview;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.html.Html;
import onsite.app.platform.registry.Recommendation;
import onsite.codebase.change.ChangeReview;
import onsite.codebase.change.PullRequest;
import onsite.codebase.diff.MultiFileDiff;

/// The view model of the debrief after a round of pull requests.
///
/// @param onward the URL at which the mock round continues; empty if there is none
public record ChangeDebrief(
        DebriefView shared,
        List<ChangeReview> reviews,
        Optional<String> onward,
        Optional<Recommendation> next,
        Html help,
        Optional<DebriefParts> parts) {

    public ChangeDebrief {
        reviews = List.copyOf(reviews);
    }

    public static MultiFileDiff fix(PullRequest change) {
        return MultiFileDiff.between(change.head(), change.with(change.fixed()));
    }
}
