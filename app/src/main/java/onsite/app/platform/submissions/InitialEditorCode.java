package onsite.app.platform.submissions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.platform.html.Html;
import onsite.app.platform.store.Draft;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Language;
import onsite.exercise.Submission;

/// An editor's initial code in one language.
///
/// @param available whether its toolchain is installed
/// @param starter the code before the candidate types anything
public record InitialEditorCode(
        String language, String label, boolean available, String starter, Optional<Draft> draft) {
    /// A file of a package that was submitted from a terminal, such as `model.stock.py`.
    private static final String PACKAGED = "(?:\\w+\\.)+\\w+\\.(?:py|go)";

    private static final Pattern HEADER =
            Pattern.compile("(?m)^//// (" + Submission.EDITOR_FILE_NAME + "|" + PACKAGED + ")(?:\n|$)");

    public static InitialEditorCode of(Language language, boolean available, String starter, Optional<Draft> draft) {
        return new InitialEditorCode(language.id(), language.label(), available, starter, draft);
    }

    /// Joins several files into one editor text, each below a header such as `//// Prices.java`. `files.js` splits
    /// them again.
    public static String join(SortedMap<String, String> files) {
        return files.entrySet().stream()
                .map(file -> "//// " + file.getKey() + "\n" + file.getValue())
                .collect(Collectors.joining("\n"));
    }

    /// Splits an editor text into files; the inverse of [#join].
    public static SortedMap<String, String> files(String text) {
        SortedMap<String, String> files = new TreeMap<>();
        List<MatchResult> headers = HEADER.matcher(text).results().toList();
        for (int i = 0; i < headers.size(); i++) {
            int start = headers.get(i).end();
            int end = i + 1 < headers.size() ? headers.get(i + 1).start() - 1 : text.length();
            files.put(headers.get(i).group(1), text.substring(start, Math.max(start, end)));
        }
        return files;
    }

    /// The draft, or else the starter code.
    public String text() {
        return draft.map(each -> each.text().source()).orElse(starter);
    }

    /// Adds `languages` and `sourceBytesMax`, which `drafts.js` reads.
    ///
    /// @return the JSON, escaped for a script element
    public static Html script(ObjectNode json, List<InitialEditorCode> codes) {
        json.put("sourceBytesMax", Submission.SOURCE_BYTES_MAX);
        ObjectNode languages = json.putObject("languages");
        for (InitialEditorCode code : codes) {
            ObjectNode each = languages
                    .putObject(code.language())
                    .put("label", code.label())
                    .put("available", code.available())
                    .put("starter", code.starter());
            code.draft()
                    .ifPresent(draft -> each.putObject("draft")
                            .put("text", draft.text().source())
                            .put(
                                    "stated",
                                    draft.text()
                                            .statedTime()
                                            .map(ComplexityClass::notation)
                                            .orElse(""))
                            .put("base", draft.version())
                            .put("writer", draft.origin().writer())
                            .put("edit", draft.origin().edit()));
        }
        // Code may contain "</script>", which would end the element.
        return new Html(json.toString().replace("<", "\\u003c"));
    }
}
