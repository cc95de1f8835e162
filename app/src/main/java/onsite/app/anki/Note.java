package onsite.app.anki;

/// The two sides of one of Anki's cards, or of all cards of a cloze note.
///
/// @param guid by which Anki knows the note; empty if the file doesn't say
/// @param template tells the cards of one note apart, such as the reversed one; from 0
/// @param front HTML
/// @param back HTML
record Note(String guid, int template, String front, String back) {}
