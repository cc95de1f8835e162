/// Imports Anki's files as a person's own cards.
///
/// In: a text export ([TextExport]) or a package ([PackageFile]). Out: questions and answers in
/// Markdown, and a report that names each card that was left out. Start at [AnkiImport], which also
/// has the limits. [Cloze] makes a card of each deletion, and [FieldMarkdown] converts Anki's HTML.
/// `onsite.app.cards` writes files for Anki.
@NullMarked
package onsite.app.anki;

import org.jspecify.annotations.NullMarked;
