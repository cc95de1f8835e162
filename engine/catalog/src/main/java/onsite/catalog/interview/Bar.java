package onsite.catalog.interview;

import java.util.List;
import onsite.exercise.interview.RoundType;

/// The name of a kind of round's two texts. `interview/bars/ID.md` says what a yes is, and
/// `interview/interviewers/ID.md` tells a model how to hold the round.
public record Bar(String id) {
    public static final Bar CODING = new Bar("coding");
    public static final Bar DESIGN = new Bar("design");
    public static final Bar OBJECT_DESIGN = new Bar("object-design");
    public static final Bar BEHAVIORAL = new Bar("behavioral");
    public static final Bar PROJECT = new Bar("project");
    public static final Bar DEBUGGING = new Bar("debugging");
    public static final Bar PRACTICAL = new Bar("practical");
    public static final Bar CODE_REVIEW = new Bar("code-review");
    public static final Bar INCIDENT = new Bar("incident");
    public static final Bar KNOWLEDGE = new Bar("knowledge");

    /// Every content folder has these. It may have more.
    public static final List<Bar> REQUIRED = List.of(
            CODING, DESIGN, OBJECT_DESIGN, BEHAVIORAL, PROJECT, DEBUGGING, PRACTICAL, CODE_REVIEW, INCIDENT, KNOWLEDGE);

    /// The usual one for a type of round.
    ///
    /// @param isQuestion whether the exercise is answered in words alone
    public static Bar of(RoundType type, boolean isQuestion) {
        return switch (type) {
            case CODING -> CODING;
            case DESIGN -> DESIGN;
            case OBJECT_DESIGN -> isQuestion ? KNOWLEDGE : OBJECT_DESIGN;
            case BEHAVIORAL, CROSS_FUNCTIONAL -> BEHAVIORAL;
            case PROJECT -> PROJECT;
            case DEBUGGING -> DEBUGGING;
            case CODE_REVIEW -> CODE_REVIEW;
            case DOMAIN, INTEGRATION, ASSISTED, LEVELS -> isQuestion ? KNOWLEDGE : PRACTICAL;
        };
    }
}
