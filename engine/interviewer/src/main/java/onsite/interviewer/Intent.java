package onsite.interviewer;

import onsite.exercise.KebabCaseEnum;

/// The kind of contribution that a candidate's message counts as. The ids are part of the data format.
public enum Intent implements KebabCaseEnum {
    QUESTION,
    /// A plan or a complexity that the score rests on.
    APPROACH,
    STUCK,
    GIVING_UP,
    /// Words about the work, before it passes.
    REMARK,
    /// A diagnosis of code that failed.
    DIAGNOSIS,
    /// An explanation of accepted code, before the follow-up question.
    EXPLANATION,
    FOLLOW_UP,
    /// Neither a question nor an approach, such as a greeting or an assumption.
    ASIDE,
    /// An answer in a question round. Its text is empty if the candidate gave it out loud.
    ANSWER;

    /// Whether the candidate wants something from the interviewer.
    public boolean asks() {
        return this == QUESTION || this == STUCK;
    }
}
