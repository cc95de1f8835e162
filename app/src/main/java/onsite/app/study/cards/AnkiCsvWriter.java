package onsite.app.study.cards;

import java.util.List;
import onsite.app.study.anki.AnkiImport;

/// Anki's text file: header lines that begin with `#`, then one note per row, with every field in
/// quotes. It names the note type of [AnkiPackageWriter], because Anki only updates notes of that type.
///
/// @see <a href="https://docs.ankiweb.net/importing/text-files.html">Anki's manual, Text Files</a>
public final class AnkiCsvWriter {

    private AnkiCsvWriter() {}

    public static String write(List<ExportedAnkiNote> notes) {
        var csv = new StringBuilder(AnkiImport.OWN_HEADER);
        for (ExportedAnkiNote note : notes) {
            csv.append(String.join(
                            ",",
                            quoted(note.guid()),
                            quoted(note.deck()),
                            quoted(note.front()),
                            quoted(note.back()),
                            quoted(String.join(" ", note.tags()))))
                    .append('\n');
        }
        return csv.toString();
    }

    private static String quoted(String field) {
        return '"' + field.replace("\"", "\"\"") + '"';
    }
}
