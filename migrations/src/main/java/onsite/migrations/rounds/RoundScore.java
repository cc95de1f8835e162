package onsite.migrations.rounds;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;

/// Combines a round's scorecards, the reading of its words, and its interviewer's grades into one result.
///
/// @param early whether the round ended in its first third
/// @param solved whether a submission for a coding problem was accepted
/// @param hasWords whether the candidate wrote or said anything in reply to a question
/// @param grades the interviewer's, one for each criterion; empty if nobody graded the round
/// @param settled false while the judge is still working on a submission
record RoundScore(boolean early, boolean solved, boolean hasWords, List<Grade> grades, boolean settled) {
    private static final String TOO_EARLY =
            "The round ended in its first third, before there was enough to grade, so it gets no grade.";

    private static final String GRADED_TOO_EARLY =
            "The grades don't count, because the round ended in its first third.";

    private static final String UNFINISHED = "An exercise of this round has no result, so the round gets no grade.";

    /// A round that Onsite conducted, and whose words nobody has to read.
    ///
    /// @param mostlyTalk whether most of the time goes to questions that Onsite can't grade
    RoundResult of(RoundMeasurement measurement, boolean mostlyTalk) {
        Map<Integer, Scorecard> scores = measurement.scores();
        if (scores.isEmpty() || mostlyTalk) {
            return discussion(scores, early);
        }
        OptionalInt points = measurement.points();
        Optional<Grade> vote = measurement.vote();

        String why = vote.isEmpty() && early && !solved ? TOO_EARLY : "";
        return new RoundResult(scores, points, vote, vote.isPresent(), settled, why);
    }

    /// A round with words. It gets the lowest vote of its parts, so good code can't pay for a bad story.
    ///
    /// @param exercises how many of its items Onsite should have measured
    RoundResult of(RoundMeasurement measurement, int exercises, boolean mostlyTalk, WordsVote words) {
        Map<Integer, Scorecard> scores = measurement.scores();
        boolean onlyGrades = exercises == 0 && words.state() == WordsVote.State.AWAITED && !grades.isEmpty();
        if (words.state() == WordsVote.State.NONE || onlyGrades) {
            return of(measurement, mostlyTalk);
        }
        RoundResult measured = of(measurement, false);
        Optional<Grade> code = scores.isEmpty() ? Optional.empty() : measured.vote();
        if (code.isEmpty() && !hasWords && grades.isEmpty()) {
            return measured;
        }
        // No missing part could raise a strong no, and leaving early mustn't erase it.
        boolean lost = words.state() == WordsVote.State.READ && words.vote().equals(Optional.of(Grade.STRONG_NO));
        if (exercises > 0 && !lost && (code.isEmpty() || scores.size() < exercises)) {
            String why = early && !grades.isEmpty() ? GRADED_TOO_EARLY : UNFINISHED;
            return new RoundResult(scores, OptionalInt.empty(), Optional.empty(), false, settled, why);
        }
        WordsVote judged = withGrades(words);
        Optional<Grade> vote = judged.state() == WordsVote.State.AWAITED
                ? Optional.empty()
                : Stream.concat(code.stream(), judged.vote().stream()).min(Grade::compareTo);
        OptionalInt points = code.isEmpty() ? OptionalInt.empty() : measured.points();
        return new RoundResult(scores, points, vote, true, settled, "", code, judged);
    }

    /// A friend who graded the round stands in for a reader. If there are both, the lower vote counts.
    private WordsVote withGrades(WordsVote words) {
        if (grades.isEmpty() || early || words.state() == WordsVote.State.CODE_ALONE) {
            return words;
        }
        return new WordsVote(
                WordsVote.State.READ,
                Stream.concat(Stream.of(vote(grades)), words.vote().stream()).min(Grade::compareTo),
                words.lowerLevel());
    }

    /// A round that a friend conducted. Onsite didn't hear the questions or the approach, so it gives no points. The
    /// friend votes, but a yes needs code that passed every test. With that, it's fine to finish early.
    ///
    /// @param coding whether the round asks a coding problem
    RoundResult withFriend(boolean coding) {
        RoundResult result = discussion(Map.of(), early && !solved);
        String why = grades.isEmpty()
                ? "Your interviewer hasn't graded this round."
                : coding && !solved && result.vote().filter(Grade::isForHiring).isPresent()
                        ? "A yes only counts with code that passed all tests."
                        : "";
        return why.isEmpty()
                ? result
                : new RoundResult(Map.of(), OptionalInt.empty(), Optional.empty(), false, settled, why);
    }

    /// Without a reading, only a friend can vote on a discussion round, even if it has some code.
    private RoundResult discussion(Map<Integer, Scorecard> scores, boolean tooShort) {
        boolean graded = !grades.isEmpty();
        Optional<Grade> vote = graded && !tooShort ? Optional.of(vote(grades)) : Optional.empty();
        boolean held = hasWords
                || scores.values().stream().anyMatch(score -> score.vote().isPresent());
        String ungraded = "This round is mostly discussion, so it has no grade unless a friend grades it."
                + (tooShort ? " You also have to use at least a third of the time." : "");
        String why = vote.isPresent() ? "" : graded ? GRADED_TOO_EARLY : held ? ungraded : "";
        return new RoundResult(scores, OptionalInt.empty(), vote, graded ? !tooShort : held, settled, why);
    }

    /// Averages the grades of all criteria. One strong no caps the vote at yes, and two cap it at no.
    static Grade vote(Collection<Grade> grades) {
        double mean = grades.stream().mapToInt(Grade::points).average().orElseThrow();
        Grade byMean = mean >= 1.5 ? Grade.STRONG_YES : mean > 0 ? Grade.YES : mean > -1.5 ? Grade.NO : Grade.STRONG_NO;
        long strongNoes =
                grades.stream().filter(grade -> grade == Grade.STRONG_NO).count();
        Grade atMost = strongNoes == 0 ? Grade.STRONG_YES : strongNoes == 1 ? Grade.YES : Grade.NO;
        return Collections.min(List.of(byMean, atMost));
    }
}
