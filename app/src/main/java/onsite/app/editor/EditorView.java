package onsite.app.editor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.EditorCode;
import onsite.app.web.Html;
import onsite.exercise.ExerciseId;

/// What a kind of exercise puts into the editor.
///
/// @param id of submissions and drafts
/// @param address of this page
/// @param statement what's below the name and the difficulty
/// @param interview empty if the exercise has no questions and hints; the tab is left out then
/// @param tabs beside the result, such as the candidate's own input
public record EditorView(
        ExerciseId id,
        String address,
        boolean solved,
        Html statement,
        Optional<InterviewView> interview,
        Solution solution,
        Code code,
        Result result,
        List<Tab> tabs) {

    public EditorView {
        tabs = List.copyOf(tabs);
    }

    public sealed interface Solution {
        record Open(Html text) implements Solution {}

        /// @param reveal where a form posts to open it early; must redirect to the editor
        record Closed(String reveal) implements Solution {}
    }

    /// @param languages with the starting code and the draft of each
    /// @param language that the editor opens with
    /// @param samples whether people can run the examples without submitting
    /// @param controls beside Run and Submit
    public record Code(List<EditorCode> languages, String language, Files files, boolean samples, Html controls) {
        public Code {
            languages = List.copyOf(languages);
        }

        /// Code that is only submitted.
        public static Code of(List<EditorCode> languages, String language, Files files) {
            return new Code(languages, language, files, false, Html.NONE);
        }
    }

    public sealed interface Files {
        /// @param names of the file, by language; a language without one gets its usual name
        record One(Map<String, String> names) implements Files {}

        /// Source files that people add, rename and delete, saved as [EditorCode#join] writes them.
        ///
        /// @param reserved names that they can't use
        record Several(List<String> reserved) implements Files {}

        /// Somebody else's program in any language, saved like [Several]. People can search all of
        /// its files, and see which ones they've changed.
        ///
        /// @param first the file that's open at the start
        /// @param tests the file with the candidate's own tests, which Reset leaves alone
        record Project(String first, String tests) implements Files {}
    }

    /// @param last of the newest run; empty before the first
    /// @param advice shown until then
    /// @param counted what the judge runs, such as `tests` or `scenarios`
    public record Result(Optional<Html> last, Html advice, String counted) {

        /// The verdict with the test that failed, as for coding problems.
        public static Result of(House house, Visit visit, Optional<StoredSubmission> last) {
            return new Result(last.map(run -> html(house, visit, run)), Html.NONE, "tests");
        }

        private static Html html(House house, Visit visit, StoredSubmission run) {
            var view = visit.results()
                    .view(run, house.catalog().problem(run.submission().exercise()));
            return new Html(house.templates().text("submissions/result", Map.of("result", view)));
        }
    }

    /// @param id also opens the tab from the fragment of an address
    /// @param drawn whether the server makes it from the draft, so that it follows what is typed
    public record Tab(String id, String label, Html content, boolean drawn) {}
}
