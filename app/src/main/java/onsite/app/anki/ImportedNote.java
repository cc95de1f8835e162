package onsite.app.anki;

/// The two sides of one Anki card, or of all cards of a cloze note.
///
/// @param guid Anki's id for the note; empty if the file has none
/// @param template zero-based index of the card within its note, such as the reversed one
/// @param front HTML
/// @param back HTML
record ImportedNote(String guid, int template, String front, String back) {}
