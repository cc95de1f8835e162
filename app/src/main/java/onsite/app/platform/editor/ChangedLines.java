package onsite.app.platform.editor;

import java.util.Map;
import java.util.StringJoiner;
import onsite.codebase.diff.MultiFileDiff;

/// Describes work on a given codebase, which is too large to quote.
public final class ChangedLines {
    private ChangedLines() {}

    /// A diff as plain text; empty if nothing has changed.
    public static String between(Map<String, String> before, Map<String, String> after) {
        var text = new StringJoiner("\n");
        for (MultiFileDiff.File file : MultiFileDiff.between(before, after).files()) {
            text.add("Changes in " + file.name() + ":");
            file.diff().rows().forEach(row -> text.add(row.sign() + " " + row.text()));
        }
        return text.toString();
    }
}
