/// Matches a candidate's typed question to a prepared question, or to a sentence of the statement that answers it.
/// Start with [Understanding].
///
/// In: the typed text, prepared questions with their answers, and [Quotes]. Out: one confident match, a few to choose
/// from, or none. [TypedQuestion] matches by keywords (`synonyms.txt`). With the embedding model, [Clues] computes each
/// [Clue], [Weights] turns them into probabilities, and [Decision] applies the thresholds.
@NullMarked
package onsite.listening.questions;

import org.jspecify.annotations.NullMarked;
