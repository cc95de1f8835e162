package onsite.app.platform.compat;

import java.util.List;
import onsite.exercise.interview.RoundType;

/// The rules under which a mock round began. Each method is one difference between them.
public enum RuleVersion {
    /// Rounds from before format 226. A round that a friend conducts is stored the same way.
    BEFORE_READERS,
    /// Rounds of format 226, whose interviewer only answered prepared questions.
    BEFORE_CONVERSATIONS,
    CURRENT;

    /// An approach that the candidate stated.
    public interface Approach {
        int seq();

        String text();

        boolean offTopic();
    }

    /// The parameters are the fields of these names in a round's first event.
    public static RuleVersion of(boolean rubrics, boolean conversation) {
        if (!rubrics) {
            return BEFORE_READERS;
        }
        return conversation ? CURRENT : BEFORE_CONVERSATIONS;
    }

    /// Whether every format has a conversation, which counts.
    public boolean converses() {
        return this == CURRENT;
    }

    /// Whether a reader can vote on the candidate's words.
    public boolean hasReaders() {
        return this != BEFORE_READERS;
    }

    /// Whether the stated space complexity has to be right.
    public boolean checksSpace() {
        return this != BEFORE_READERS;
    }

    /// Whether an approach counts for the points.
    ///
    /// @param all the approaches to the same exercise
    public boolean isClear(RoundType type, Approach approach, List<? extends Approach> all) {
        return this != BEFORE_READERS ? !approach.text().isBlank() : LegacyApproachRule.isClear(type, approach, all);
    }

    /// Whether an approach that isn't clear still counts as stated.
    public boolean creditsUnclear(Approach approach) {
        return this == BEFORE_READERS && new LegacyApproachRule(approach.text()).namesTechnique();
    }

    /// Whether a clear approach ends the time for clarifying questions.
    ///
    /// @param statedTime its time complexity; may be empty
    public boolean endsQuestions(String statedTime) {
        return this == BEFORE_READERS || !statedTime.isEmpty();
    }
}
