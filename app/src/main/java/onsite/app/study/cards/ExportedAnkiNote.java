package onsite.app.study.cards;

import java.util.List;

/// An Anki note to export.
///
/// @param guid lets Anki recognize the note on reimport
/// @param deck levels joined by `::`
/// @param front HTML
/// @param back HTML
/// @param tags words without spaces
public record ExportedAnkiNote(String guid, String deck, String front, String back, List<String> tags) {
    public ExportedAnkiNote {
        tags = List.copyOf(tags);
    }
}
