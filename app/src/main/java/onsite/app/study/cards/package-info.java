/// Flashcards: reviewing them, writing them, and exporting them to Anki. `onsite.app.study.anki` imports them.
///
/// A deck has the cards of one chapter, or the candidate's own ([CustomCardPages]). `DueCardQueue` picks today's cards
/// from the decks, and limits the new ones. `onsite.coach.memory` schedules each card's next review.
@NullMarked
package onsite.app.study.cards;

import org.jspecify.annotations.NullMarked;
