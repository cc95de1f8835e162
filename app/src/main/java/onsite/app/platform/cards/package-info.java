/// Flashcards as other features need them: [CardMarkup] renders one, and [CustomCardDeck] has those that the candidate
/// wrote or imported. Their pages are in `study`.
@NullMarked
package onsite.app.platform.cards;

import org.jspecify.annotations.NullMarked;
