package onsite.app.platform.files;

import java.util.List;

/// The text of a file.
///
/// @param note sentences about what was left out; may be empty
/// @param sheets the sheets to choose from, starting with the one that was read; empty if there's no choice
public record FileText(String text, String note, List<String> sheets) {

    public FileText {
        sheets = List.copyOf(sheets);
    }

    static FileText of(String text) {
        return new FileText(text, "", List.of());
    }

    /// The note for a command that has the option `--sheet`.
    public String noteForTerminal() {
        return sheets.isEmpty() ? note : note + " To read another, add --sheet NAME.";
    }
}
