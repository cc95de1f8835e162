package onsite.app.platform.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.html.Page;
import onsite.app.platform.registry.ProblemLookup;
import onsite.app.platform.store.StoredSubmission;
import onsite.exercise.ExerciseId;

/// The view model of the submission history, newest first.
///
/// @param exercise present if they're all for the same one
public record SubmissionHistoryView(Optional<Named> exercise, List<Row> rows, Page.Links pages) {

    public record Named(String address, String name) {}

    public record Row(
            String id,
            Named exercise,
            String language,
            VerdictBadge verdict,
            Optional<ComplexityClaimView> statement,
            FormattedTime at) {

        public static Row of(
                StoredSubmission stored, Named exercise, ResultViewBuilder results, ProblemLookup problems) {
            return new Row(
                    stored.id().text(),
                    exercise,
                    stored.submission().language().label(),
                    results.sign(stored),
                    ComplexityClaimView.of(stored, problems.of(stored)),
                    results.moment(stored));
        }
    }

    public SubmissionHistoryView {
        rows = List.copyOf(rows);
    }

    public Map<String, List<Row>> days() {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> row.at().day(), LinkedHashMap::new, Collectors.toList()));
    }

    /// The URL of one exercise's submission history.
    public static String address(ExerciseId exercise) {
        return exercise.is(ExerciseId.PROBLEM)
                ? "/problems/" + exercise.slug() + "/submissions"
                : "/submissions?for=" + exercise.text();
    }
}
