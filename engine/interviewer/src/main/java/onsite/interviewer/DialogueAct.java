package onsite.interviewer;

import onsite.exercise.KebabCaseEnum;

/// The purpose of a candidate's message, in any exercise. `acts.txt` has the wordings. If several fit, the first
/// constant wins.
public enum DialogueAct implements KebabCaseEnum {
    /// "No hints yet, please."
    DECLINE_HINT,
    /// "Can I have a hint?"
    ASK_HINT,
    /// "Just tell me the answer."
    ASK_SOLUTION,
    /// "How am I doing?"
    ASK_SCORE,
    ASK_TIME_LEFT,
    /// "What do you mean?"
    ASK_MEANING,
    ASK_REPEAT,
    /// "Let's move on."
    MOVE_ON,
    GIVE_UP,
    STUCK,
    /// "I think that's it."
    DONE,
    /// "Does my code look right?"
    CHECK_WORK,
    /// "Should I start coding?"
    READY,
    /// "So I get an array, and return two indices. Did I get that right?"
    RESTATE,
    /// "Am I on the right track?"
    CHECK_IN,
    /// "Give me a minute."
    ASK_MOMENT,
    MAY_CHANGE_INPUT,
    MAY_USE_LIBRARY,
    MAY_LOOK_UP,
    MAY_PICK_LANGUAGE,
    /// "Can I use an example from school?"
    MAY_PICK_EXAMPLE,
    /// Asks to work in a certain way, such as with a helper function or an example.
    MAY_PROCEED,
    /// "Should I use a heap?"
    ASK_ADVICE,
    GREETING,
    YES,
    NO,
    /// "Got it."
    ACKNOWLEDGE,
    /// Any other question, which is probably about the requirements.
    QUESTION,
    /// Anything else: a plan, an answer, or thinking aloud.
    STATEMENT
}
