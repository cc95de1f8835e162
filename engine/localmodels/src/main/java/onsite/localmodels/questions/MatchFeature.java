package onsite.localmodels.questions;

/// A feature that measures how well a typed question matches one of the interviewer's answers. `weights.txt` has its
/// weight.
public enum MatchFeature {
    /// The bias term, always 1. Its weight sets the bar for beating "none of these".
    BASE,
    /// Whether the option is the constraints, which overlap a little with every question.
    CONSTRAINTS,
    /// The logarithm of the number of options. The more there are, the likelier one fits by chance.
    OPTIONS,
    /// The probability that the question is about the interview, the job, or nothing.
    ASIDE,
    /// Whether [KeywordMatcher] is confident about this option.
    WORDS_SURE,
    /// The shared words, each weighted by the inverse of the number of options that have it.
    RARE_WORDS,
    /// The share of words that the question has in common with the closest phrasing.
    SAME_WORDS,
    /// Whether a phrasing has the same form, such as "How many…" or "What if…".
    SAME_FORM,
    /// The similarity to the mean embedding of all phrasings and the answer.
    GIST,
    /// The similarity to the closest phrasing, after subtracting the topic that all options share.
    PHRASING_DETAIL,
    /// Like [#PHRASING_DETAIL], for the closest sentence of the answer.
    ANSWER_DETAIL,
    /// How well the question's [IntentClassifier] agree with those of a phrasing.
    PHRASING_INTENT,
    /// Like [#PHRASING_INTENT], for a sentence of the answer.
    ANSWER_INTENT,
    /// Whether both contain a cue phrase for one of the question's likely intents.
    SAME_CUE,
    /// The option's similarity to the question word that it covers worst.
    WORST_WORD,
    /// Whether the option is a quote from the statement or an example.
    QUOTE,
    /// Whether the option is the explanation of an example.
    EXAMPLE,
    /// The option's lead over all others in similarity to the question's words.
    OWN_WORDS,
    /// The logarithm of the question's length. A long one shares more by chance.
    LENGTH,
    /// Whether the option is the constraints, and the question asks what to do in some case.
    CONSTRAINTS_FOR_A_CASE,
    /// Whether the option is a quote, and the question asks what to return or what a rule means.
    QUOTE_FOR_A_RULE,
    /// The number of shared bigrams, on a log scale.
    SAME_PAIRS,
    /// Whether the option is the constraints, and the question asks which inputs can occur.
    CONSTRAINTS_FOR_INPUT
}
