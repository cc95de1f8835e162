package onsite.app.group.sharing;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.ReviewedFile;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.web.Member;

/// A member's submission or round, with everything that teachers see of it.
///
/// @param id of the submission or the round
/// @param address of the member's own page for it
/// @param facts such as its language and time
/// @param result its verdict and evidence, or what was measured in a round
/// @param language for syntax highlighting
/// @param files each compared with the try before, if teachers can open that. A round's transcript is its only file
/// @param tries at the same exercise that teachers can open, and this one, oldest first; empty for a round
/// @param submission empty for a round
public record SharedWork(
        Member owner,
        String id,
        String title,
        String address,
        SharingRules.Access access,
        List<String> facts,
        Html result,
        String language,
        List<ReviewedFile> files,
        List<TryLink> tries,
        Optional<StoredSubmission> submission) {
    public SharedWork {
        facts = List.copyOf(facts);
        files = List.copyOf(files);
        tries = List.copyOf(tries);
    }

    /// @param label such as `Submission`
    public record TryLink(String id, String label, VerdictBadge verdict, FormattedTime at) {}

    public boolean isPrivate() {
        return access == SharingRules.Access.PRIVATE;
    }

    /// Such as `submission`.
    public String noun() {
        return submission.map(stored -> stored.counts() ? "submission" : "run").orElse("round");
    }

    boolean hasLine(String file, int line) {
        return files.stream().anyMatch(each -> each.name().equals(file) && each.hasLine(line));
    }
}
