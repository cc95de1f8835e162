package onsite.rubrics;

import onsite.exercise.KebabCaseEnum;

/// What an answer is about. Each type has its own [Rubric].
public enum AnswerType implements KebabCaseEnum {
    STORY,
    PROJECT,
    /// The answer to any other question.
    ANSWER,
    APPROACH,
    DESIGN_API,
    DESIGN_DATA,
    DESIGN_DIVE,

    PROGRAM,
    DIAGNOSIS,
    QUERY,
    OBJECT_MODEL,
    COORDINATION,
    VERIFICATION;

    public Rubric rubric() {
        return Rubrics.of(this);
    }
}
