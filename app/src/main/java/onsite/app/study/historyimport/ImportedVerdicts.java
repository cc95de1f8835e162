package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.app.platform.text.TextLayout;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;

/// How far Onsite has judged the solutions of an import.
///
/// @param failed each with its problem and the reason
/// @param unjudged likewise
public record ImportedVerdicts(int total, List<StoredSubmission> waiting, List<String> failed, List<String> unjudged) {
    public static final String FAILED = "These solutions didn't pass here, where the tests differ from LeetCode's."
            + " Your plan brings back one a day:";
    public static final String UNJUDGED = "These count as solved, but Onsite couldn't judge them:";

    public static ImportedVerdicts of(ImportReceipt receipt, Journal journal, ProblemCatalog catalog) {
        List<StoredSubmission> all = receipt.submissionIds().stream()
                .flatMap(id -> journal.history().find(id).stream())
                .toList();
        List<String> failed = new ArrayList<>();
        List<String> unjudged = new ArrayList<>();
        for (StoredSubmission stored : all) {
            Optional<Judgement> judgement = stored.judgement().filter(judged -> judged.verdict() != Verdict.ACCEPTED);
            if (judgement.isEmpty()) {
                continue;
            }
            Slug slug = stored.submission().exercise().slug();
            String name = Optional.ofNullable(catalog.problems().get(slug))
                    .map(Problem::name)
                    .orElse(slug.text());
            if (stored.isMisfit() || judgement.get().verdict() == Verdict.JUDGE_ERROR) {
                unjudged.add(name + ": solved, not judged" + reason(judgement.get()));
            } else {
                failed.add(name + ": " + judgement.get().label() + reason(judgement.get()));
            }
        }
        return new ImportedVerdicts(
                all.size(), all.stream().filter(StoredSubmission::owed).toList(), failed, unjudged);
    }

    private static String reason(Judgement judgement) {
        return judgement.diagnostics().stream()
                .filter(Judgement.CompilerMessage::error)
                .map(Judgement.CompilerMessage::message)
                .findFirst()
                .or(() -> judgement.failure().map(Judgement.Failure::message))
                .filter(message -> !message.isBlank())
                .map(message -> " (" + TextLayout.cut(HumanFormat.oneLine(message), 200) + ")")
                .orElse("");
    }
}
