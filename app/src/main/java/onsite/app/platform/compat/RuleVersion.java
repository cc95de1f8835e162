package onsite.app.platform.compat;

import java.util.List;
import onsite.exercise.interview.RoundType;

/// The rules under which a mock round is scored: those of the version that ended it, or else today's. Each method is
/// one
/// difference between them.
public enum RuleVersion {
    /// Rounds from before format 226. A round that a friend conducts is stored the same way.
    BEFORE_READERS(0),
    /// Rounds of format 226, whose interviewer only answered prepared questions.
    BEFORE_CONVERSATIONS(226),
    CURRENT(227);

    /// For a round or an interview that was unfinished when the rules changed.
    public static final String NOTICE =
            "You started this in an earlier version of Onsite. Your work is still here, and today's rules apply from now on.";

    private final int format;

    RuleVersion(int format) {
        this.format = format;
    }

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

    /// The first format with these rules, which a round's last event stores.
    public int format() {
        return format;
    }

    /// Whether help from the interviewer costs points.
    public boolean countsHelp() {
        return this == CURRENT;
    }

    /// Whether a reader gets the candidate's explanation in every format, and not only for a coding problem.
    public boolean wantsExplanations() {
        return this == CURRENT;
    }

    /// Whether it counts against the candidate to leave the interviewer's last questions unanswered.
    public boolean expectsLastAnswers() {
        return this == CURRENT;
    }

    /// Whether a space complexity in the candidate's own variables counts as stated.
    public boolean readsOwnVariables() {
        return this == CURRENT;
    }

    /// Whether the strong answers wait for the reader's follow-up questions.
    public boolean withholdsAnswers() {
        return this == CURRENT;
    }

    /// Whether a round without a vote counts as one that wasn't passed.
    public boolean countsWithoutVote() {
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
