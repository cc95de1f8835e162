package onsite.app.platform.editor;

import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.html.Html;
import onsite.app.platform.practice.SubmissionRatingView;
import onsite.app.platform.report.SubmissionHistoryView;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.web.PageLayout.Section;
import onsite.codebase.diff.CodeDiff;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;

/// The view model of one submission: its result, its code, and the diff from the previous one.
///
/// @param history the URL of the exercise's submission list; empty if the exercise was removed
/// @param counts whether it ran on all tests, rather than on samples or custom input
/// @param diff against the previous submission in the same language
/// @param previous the id of that submission
/// @param rated present if this submission determines the exercise's spaced-repetition rating
public record SubmissionView(
        String id,
        SubmissionHistoryView.Named exercise,
        Optional<String> history,
        boolean counts,
        Language language,
        FormattedTime at,
        Html result,
        List<File> files,
        Optional<CodeDiff> diff,
        String previous,
        Optional<SubmissionRatingView> rated) {

    public record File(String name, String text) {
        /// The line numbers, one per line.
        public String numbers() {
            return IntStream.rangeClosed(1, (int) Math.max(1, text.lines().count()))
                    .mapToObj(String::valueOf)
                    .collect(Collectors.joining("\n"));
        }
    }

    /// @param editor the URL of the editor that the code was written in
    /// @param result the same report that the editor shows
    public static void show(AppContext app, Context context, StoredSubmission stored, String editor, Html result) {
        UserContext user = app.user(context);
        ExerciseId id = stored.submission().exercise();
        Optional<StoredSubmission> previous = stored.counts()
                ? user.journal().history().previous(stored).filter(user.lock()::shows)
                : Optional.empty();
        List<File> files = stored.submission().files().entrySet().stream()
                .map(file -> new File(file.getKey(), file.getValue()))
                .toList();
        var view = new SubmissionView(
                stored.id().text(),
                new SubmissionHistoryView.Named(editor, user.exercises().name(id)),
                Optional.of(id).filter(app.submissions()::judges).map(SubmissionHistoryView::address),
                stored.counts(),
                stored.submission().language(),
                user.results().moment(stored),
                result,
                files,
                previous.map(before -> CodeDiff.between(source(before), source(stored))),
                previous.map(before -> before.id().text()).orElse(""),
                SubmissionRatingView.of(stored, user.practice()));
        app.show(context, "platform/editor/submission", view.title(), Section.PROGRESS, view);
    }

    private static String source(StoredSubmission stored) {
        return String.join("\n", stored.submission().files().values());
    }

    public String title() {
        return (counts ? "Submission for " : "Test run for ") + exercise.name();
    }

    /// The URL that loads this code into the editor.
    public String load() {
        String editor = exercise.address();
        return editor + (editor.contains("?") ? "&" : "?") + "language=" + language.id() + "&load=" + id;
    }
}
