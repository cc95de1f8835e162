package onsite.coach.plan;

import java.util.List;
import java.util.Optional;
import onsite.coach.loop.RoundKind;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Slug;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// One scheduled activity of a day.
///
/// @param round the round type that it prepares for; `DOMAIN` for cards
/// @param items the exercises or cards; empty for a mock round, which chooses its own
/// @param minutes at least 1
/// @param link to the exercise, if it's on another site
/// @param loop the company, if it's a round of its mock loop
/// @param isAssessment whether it's a mock online assessment
public record StudySession(
        Kind kind,
        RoundType round,
        String title,
        List<ExerciseId> items,
        int minutes,
        Optional<String> link,
        Optional<Slug> loop,
        boolean isAssessment) {
    /// The type of activity, in the order of the day.
    public enum Kind implements KebabCaseEnum {
        /// A problem that the candidate couldn't solve.
        RETRY,
        /// A timed round. The day keeps up to 15 more minutes free to go over it.
        MOCK,
        /// A familiar exercise, done out loud as in the interview.
        REHEARSAL,
        /// An exercise for the first time.
        NEW,
        /// An exercise that they did before, from an empty file.
        REVIEW,
        /// A code review, with new pull requests each time.
        READ,
        CARDS,
        /// Reading for an exercise or a mock round that follows it.
        LESSON
    }

    public StudySession {
        items = List.copyOf(items);
        if (minutes < 1) {
            throw new IllegalArgumentException(title + " takes " + minutes + " minutes");
        }
    }

    /// A mock round that stands alone.
    static StudySession mock(Round round) {
        String title = "Mock round: " + RoundKind.of(round).label();
        return new StudySession(
                Kind.MOCK,
                round.type(),
                title,
                List.of(),
                round.minutes(),
                Optional.empty(),
                Optional.empty(),
                round.isAssessment());
    }

    static StudySession inLoop(Round round, String title, Slug company) {
        return new StudySession(
                Kind.MOCK,
                round.type(),
                title,
                List.of(),
                round.minutes(),
                Optional.empty(),
                Optional.of(company),
                false);
    }

    static StudySession lesson(ExerciseInfo lesson, RoundType type) {
        return new StudySession(
                Kind.LESSON,
                type,
                lesson.name(),
                List.of(lesson.id()),
                lesson.minutes(),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    static StudySession of(Kind kind, ExerciseInfo exercise, int minutes) {
        return new StudySession(
                kind,
                exercise.rounds().getFirst(),
                exercise.name(),
                List.of(exercise.id()),
                minutes,
                exercise.link(),
                Optional.empty(),
                false);
    }

    RoundKind roundKind() {
        return new RoundKind(round, isAssessment);
    }

    /// The same mock round, as the second of its type on a day.
    StudySession another() {
        return new StudySession(
                kind, round, title.replaceFirst("^Mock", "Second mock"), items, minutes, link, loop, isAssessment);
    }
}
