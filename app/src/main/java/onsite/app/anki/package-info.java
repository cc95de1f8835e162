/// Imports Anki files as the user's own cards.
///
/// In: a text export ([AnkiTextReader]) or a package ([AnkiPackageReader]). Out: questions and answers in Markdown, and
/// a report that names each skipped card. Start at [AnkiImport], which also has the limits. [Cloze] makes one card per
/// deletion, and [HtmlToMarkdown] converts Anki's HTML. `onsite.app.cards` writes files for Anki.
@NullMarked
package onsite.app.anki;

import org.jspecify.annotations.NullMarked;
