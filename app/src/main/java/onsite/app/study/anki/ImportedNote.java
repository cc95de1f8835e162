package onsite.app.study.anki;

/// The two sides of one Anki card.
///
/// @param guid Anki's id for the note; empty if the file has none
/// @param template zero-based index of the card within its note, such as the reversed one
/// @param deck levels joined by `::`; empty if the file has none
/// @param front HTML
/// @param back HTML, which may begin by repeating the front
/// @param style the CSS of the note type
/// @param fault why Anki can't show the card either; empty if it can
record ImportedNote(String guid, int template, String deck, String front, String back, String style, String fault) {
    ImportedNote(String guid, int template, String deck, String front, String back) {
        this(guid, template, deck, front, back, "", "");
    }

    static ImportedNote skipped(String text, String fault) {
        return new ImportedNote("", 0, "", text, "", "", fault);
    }
}
