package onsite.app.platform.editor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.codebase.diff.MultiFileDiff;
import onsite.exercise.ExerciseId;

/// The type-specific contents of the editor page.
///
/// @param id of submissions and drafts
/// @param address this page's URL
/// @param statement shown below the name and the difficulty
/// @param interview empty if the exercise has no questions or hints, which hides the tab
/// @param tabs beside the result, such as custom input
public record EditorView(
        ExerciseId id,
        String address,
        boolean solved,
        Html statement,
        Optional<InterviewTabView> interview,
        Solution solution,
        Code code,
        Result result,
        List<Tab> tabs) {

    public EditorView {
        tabs = List.copyOf(tabs);
    }

    public sealed interface Solution {
        /// @param reread the POST URL that records a look at it
        record Open(Html text, String reread) implements Solution {}

        record Locked(Html reason) implements Solution {}

        /// @param reveal the POST URL that reveals the solution early; must redirect to the editor
        record Closed(String reveal) implements Solution {}
    }

    /// @param languages each with its starter code and draft
    /// @param language the editor's initial language
    /// @param samples whether the candidate can run the examples without submitting
    /// @param controls beside Run and Submit
    public record Code(
            List<InitialEditorCode> languages, String language, Files files, boolean samples, Html controls) {
        public Code {
            languages = List.copyOf(languages);
        }
    }

    public sealed interface Files {
        /// @param names the file's name, by language; a language without an entry uses its default name
        record One(Map<String, String> names) implements Files {}

        /// Source files that the candidate can add, rename and delete, saved in the format of [InitialEditorCode#join].
        ///
        /// @param reserved file names that they can't use
        record Several(List<String> reserved) implements Files {}

        /// An existing codebase in any language, saved like [Several]. The candidate can search all files, and
        /// see which ones they've changed.
        ///
        /// @param first the file that's open initially
        /// @param tests the file with the candidate's own tests, which Reset leaves alone
        record Project(String first, String tests) implements Files {}
    }

    /// @param last the latest run's report; empty before the first run
    /// @param advice shown until then
    /// @param counted the plural noun for the judge's progress, such as `tests` or `scenarios`
    public record Result(Optional<Html> last, Html advice, String counted) {}

    /// @param id also the URL fragment that opens the tab
    /// @param drawn whether the server renders it from the draft, so that it updates as the candidate types
    public record Tab(String id, String label, Html content, boolean drawn) {}

    /// The Changes tab: a live diff of the draft against the starter code.
    public static Tab changesTab(AppContext app, InitialEditorCode code) {
        MultiFileDiff changes =
                MultiFileDiff.between(InitialEditorCode.files(code.starter()), InitialEditorCode.files(code.text()));
        return new Tab("changes", "Changes", app.templates().part("platform/editor/changes", changes), true);
    }
}
