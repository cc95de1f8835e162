/// Flashcards: reviewing them, writing them, and exporting them to Anki. `onsite.app.anki` imports
/// them.
///
/// A deck has the cards of one chapter, or those that the candidate wrote ([OwnCardPages]).
/// `CardQueue` gets the decks to choose from, and decides which cards you see today, and how many
/// new ones. `onsite.coach.memory` decides when a card comes back.
@NullMarked
package onsite.app.cards;

import org.jspecify.annotations.NullMarked;
