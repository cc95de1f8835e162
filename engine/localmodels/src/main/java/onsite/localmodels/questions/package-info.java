/// Matches a candidate's typed question to a prepared question, or to a sentence of the statement that answers it.
/// Start with [QuestionMatcher].
///
/// In: the typed text, prepared questions with their answers, and [StatementSentenceAnswers]. Out: one confident match,
/// a few to choose from, or none. [KeywordMatcher] matches by keywords (`synonyms.txt`). With the embedding model,
/// [FeatureExtractor] computes each [MatchFeature], [FeatureWeights] turns them into probabilities, and [MatchDecision]
/// applies the thresholds.
@NullMarked
package onsite.localmodels.questions;

import org.jspecify.annotations.NullMarked;
