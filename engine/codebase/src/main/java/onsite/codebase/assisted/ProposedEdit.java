package onsite.codebase.assisted;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import onsite.codebase.LinePatch;
import onsite.codebase.assisted.AssistedExercise.Code;

/// A change that the assistant proposes. Only the debrief may show `id`, `breaks`, `lines` and `because`: they give
/// away whether it's correct.
///
/// @param task its goal; proposals for the same task are alternatives
/// @param asks sample prompts that request it
/// @param says Markdown
/// @param breaks the hidden test that it fails, if it's wrong
/// @param lines substrings of the buggy lines
/// @param because Markdown that explains the bug
public record ProposedEdit(
        String id,
        String task,
        int stage,
        String title,
        List<String> asks,
        String says,
        Optional<String> breaks,
        List<String> lines,
        Optional<String> because,
        List<Replacement> edits) {

    /// The task of proposals that write a test.
    public static final String TEST = "a test";

    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

    /// @param replace empty to append to the file
    /// @param or other versions of those lines, as other proposals leave them
    public record Replacement(String file, Code replace, List<Code> or, Code with) {
        public LinePatch asWritten() {
            return new LinePatch(file, replace.text(), with.text());
        }

        private LinePatch fittedTo(String text) {
            for (Code other : or) {
                try {
                    return new LinePatch(file, other.text(), with.text()).fittedTo(text);
                } catch (IllegalArgumentException _) {
                    // Try the next alternative.
                }
            }
            return asWritten().fittedTo(text);
        }
    }

    public boolean isRight() {
        return breaks.isEmpty();
    }

    public boolean isTest() {
        return task.equals(TEST);
    }

    /// Whether a line is one of the buggy ones, or the explanation quotes it. A quoted word, such as `return`, has to
    /// be the whole statement, because a name may be all over the diff.
    public boolean blames(String line) {
        String statement = line.strip().replaceFirst(";$", "");
        return lines.stream().anyMatch(line::contains)
                || QUOTED.matcher(because.orElse(""))
                        .results()
                        .map(quote -> quote.group(1))
                        .anyMatch(code ->
                                code.equals(statement) || (code.matches(".*\\w.*\\W.*\\w.*") && line.contains(code)));
    }

    /// Returns the edits as they apply to these files, or empty if the lines to replace have changed.
    public Optional<List<LinePatch>> fittedTo(Map<String, String> files) {
        try {
            return Optional.of(apply(new TreeMap<>(files)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// @throws IllegalArgumentException if an edit doesn't apply; the message says why
    public SortedMap<String, String> applyTo(Map<String, String> files) {
        var changed = new TreeMap<>(files);
        apply(changed);
        return changed;
    }

    private List<LinePatch> apply(Map<String, String> files) {
        var applied = new ArrayList<LinePatch>();
        for (Replacement each : edits) {
            String text = files.getOrDefault(each.file(), "");
            LinePatch edit = each.fittedTo(text);
            files.put(each.file(), edit.applyTo(text));
            applied.add(edit);
        }
        return applied;
    }
}
