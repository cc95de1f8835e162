package onsite.app.threads;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.practice.CompilerMessageView;
import onsite.app.practice.NextStep;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.VerdictBadge;
import onsite.app.text.DisplaySanitizer;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Verdict;

/// The view model of a kata submission: the verdict, then the interleaving that explains it.
///
/// @param address the kata's URL
/// @param language of the submission, such as `java`
/// @param verdict such as `Lost update`; empty if there is none
/// @param pending whether the verdict is still being computed
/// @param tried the number of interleavings; empty unless all of them passed
/// @param message what happened, as a sentence; may be empty
/// @param next the recommendation after a success
public record KataReport(
        String id,
        String address,
        String language,
        Optional<VerdictBadge> verdict,
        boolean pending,
        String tried,
        String message,
        List<CompilerMessageView> messages,
        Optional<InterleavingTable> order,
        Optional<NextStep> next) {

    public KataReport {
        messages = List.copyOf(messages);
    }

    /// @param next only called after a success
    static KataReport of(StoredSubmission stored, String address, boolean awaited, Supplier<Optional<NextStep>> next) {
        Optional<Judgement> judged = stored.judgement();
        Verdict verdict = judged.map(Judgement::verdict).orElse(Verdict.JUDGE_ERROR);
        Optional<Failure> failure = judged.flatMap(Judgement::failure);
        Optional<InterleavingTable> order = failure.flatMap(InterleavingTable::of);
        return new KataReport(
                stored.id().text(),
                address,
                stored.submission().language().id(),
                judged.map(each -> VerdictBadge.of(each.verdict(), headline(each))),
                judged.isEmpty() && awaited,
                judged.filter(each -> each.testsTotal() > 0)
                        .map(each -> String.format(Locale.ROOT, "%,d", each.testsTotal()))
                        .orElse(""),
                order.map(InterleavingTable::why)
                        .filter(why -> !why.isEmpty())
                        .or(() -> failure.map(Failure::message).map(DisplaySanitizer::of))
                        .orElse(""),
                judged.map(CompilerMessageView::of).orElse(List.of()),
                order,
                verdict == Verdict.ACCEPTED ? next.get() : Optional.empty());
    }

    public boolean accepted() {
        return verdict.filter(VerdictBadge::accepted).isPresent();
    }

    /// The sentence beside the verdict.
    public String gist() {
        if (order.isPresent()) {
            return message;
        }
        return accepted() && !tried.isEmpty() ? "Thread orderings tried: " + tried + "." : "";
    }

    private static String headline(Judgement judgement) {
        return switch (judgement.verdict()) {
            case ACCEPTED -> "Thread-safe";
            case COMPILE_ERROR -> "Doesn't compile";
            case JUDGE_ERROR -> "Not judged";
            default -> judgement.failure().map(Failure::test).orElse(judgement.label());
        };
    }
}
