/// Imports Anki files as the user's own cards.
///
/// In: a text export ([AnkiTextReader]) or a package ([AnkiPackageReader]). Out: questions and answers in Markdown, and
/// their pictures, with the cause of every loss. Start at [AnkiImport], which also has the limits. [CardTemplate] and
/// [Cloze] make a card's HTML, [CardSide] takes out what Onsite can't show, and [HtmlToMarkdown] converts the rest.
/// [CardImportPlan] decides what's new. `onsite.app.study.cards` writes files for Anki.
@NullMarked
package onsite.app.study.anki;

import org.jspecify.annotations.NullMarked;
