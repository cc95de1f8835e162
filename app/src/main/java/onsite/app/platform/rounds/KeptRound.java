package onsite.app.platform.rounds;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.coach.mock.RoundResult;
import onsite.coach.mock.Scorecard;
import onsite.coach.mock.WordsVote;
import onsite.coach.session.ScoreRow;
import onsite.exercise.Difficulty;
import onsite.exercise.interview.Grade;

/// A finished round's result, with the facts that it rests on. Only new facts can replace it.
///
/// @param gradeRows the interviewer's grades, in the words that the rubric had at the time
public record KeptRound(Work work, Words words, RoundResult result, List<ScoreRow> gradeRows) {
    /// Append-only; see [ResultStore].
    public static final JournalEntryKind<KeptRound> KIND =
            JournalEntryKind.of("round-result", KeptRound.class, Trait.COMPUTED);

    /// The part that's final once the round has ended and its verdicts are in.
    ///
    /// @param ended tells this end from one that was undone
    /// @param judged the ids of the runs and submissions whose verdicts were in, sorted
    /// @param early whether the round ended in its first third
    /// @param solved whether a submission for a coding problem was accepted
    /// @param vote of the exercises alone
    /// @param hardest of its main exercises; empty unless they are all coding problems
    public record Work(
            Instant ended,
            List<String> judged,
            boolean early,
            boolean solved,
            Optional<Grade> vote,
            Optional<Difficulty> hardest) {
        public Work {
            judged = List.copyOf(judged);
        }
    }

    /// The facts that can arrive after the round.
    ///
    /// @param given whether the candidate wrote or said anything
    /// @param followUps how many questions they got after the round
    /// @param read the reader's vote
    /// @param grades the interviewer's, by criterion
    public record Words(
            boolean given, boolean readingBegun, int followUps, Optional<WordsVote> read, Map<String, Grade> grades) {
        public Words {
            grades = Map.copyOf(grades);
        }
    }

    public KeptRound {
        gradeRows = List.copyOf(gradeRows);
        gradeRows.forEach(row -> ScoreRow.checkMaximum(row.most()));
        for (Scorecard score : result.scores().values()) {
            score.marks().forEach(mark -> ScoreRow.checkMaximum(mark.most()));
        }
        if (result.wordsVote().state() == WordsVote.State.READ && result.vote().isEmpty()) {
            throw new IllegalArgumentException("a round whose words were read needs a vote");
        }
    }
}
