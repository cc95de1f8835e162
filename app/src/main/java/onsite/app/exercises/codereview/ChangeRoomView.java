package onsite.app.exercises.codereview;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.RoundPanel;
import onsite.codebase.change.ChangeEvent;
import onsite.codebase.change.ChangeReview;
import onsite.codebase.change.ChangeRound;

/// The view model of the pull request under review.
public record ChangeRoomView(
        String address,
        ChangeRound round,
        ChangeReview review,
        long seconds,
        OpenForm form,
        Optional<RoundPanel> panel) {

    /// The name of the open form's draft.
    public String draft() {
        String where = switch (form) {
            case OpenForm.Commenting open -> {
                int file = List.copyOf(review.change().head().keySet())
                        .indexOf(open.comment().file());
                int saved = review.comment(open.comment().number())
                        .map(ChangeEvent.Comment::number)
                        .orElse(0);
                yield file + "." + open.comment().line() + "." + saved;
            }
            case OpenForm.Fixing _, OpenForm.None _ -> "fix";
        };
        return "review." + address.substring(address.lastIndexOf('/') + 1) + "." + round.number() + "." + where;
    }

    public boolean isEditing(ChangeEvent.Comment comment) {
        return form instanceof OpenForm.Commenting open && open.comment().number() == comment.number();
    }

    public String commentLink(String file, int line) {
        return address + "?file=" + URLEncoder.encode(file, StandardCharsets.UTF_8) + "&line=" + line + "#comment-text";
    }

    /// Says what submitting the review means.
    public String standing() {
        int blocking = review.blocking().size();
        long unproven = review.blocking().stream()
                .filter(each -> !review.isProven(each))
                .count();
        if (blocking == 0) {
            return "Nothing blocks the merge. To comment, click a line's number.";
        }
        String blocks = blocking == 1 ? "One comment blocks the merge." : blocking + " comments block the merge.";
        return unproven == 0
                ? blocks
                : blocks
                        + " Without an input or a fix, a comment only earns points if a model or a friend confirms it.";
    }
}
