package onsite.coach.mock;

import java.util.Optional;
import onsite.debrief.Debrief;
import onsite.debrief.Measured;
import onsite.debrief.Reader;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;

/// What a round amounts to: its measurements, and the grade of whoever read it.
///
/// @param counts false if there's so little work that the round gets no grade, and can be repeated
/// @param settled false while the judge is still working on a submission
/// @param judged whether running the work is meant to decide it, as in an assessment or a code review
public record RoundResult(
        Measured measured, boolean counts, boolean settled, boolean judged, Optional<Debrief> debrief) {

    /// The reader's grade, or else what the measurements decide alone. Leaving early doesn't erase a strong no.
    public Optional<Grade> vote() {
        return read().or(() -> counts ? measured.alone() : Optional.empty());
    }

    /// Empty unless a reader's grade counts.
    public Optional<Grade> read() {
        return debrief.flatMap(Debrief::countedGrade).filter(grade -> counts || grade == Grade.STRONG_NO);
    }

    /// Empty unless a reader's grade counts.
    public Optional<Reader> grader() {
        return read().isPresent() ? debrief.flatMap(Debrief::reader) : Optional.empty();
    }

    /// The level that a yes is for, if that's below the candidate's.
    public Optional<Level> lowerLevel() {
        return read().isPresent() ? debrief.flatMap(Debrief::lowerLevel) : Optional.empty();
    }

    /// Whether it has a vote, although nobody has graded the candidate's words.
    public boolean isCodeAlone() {
        return !judged && read().isEmpty() && vote().isPresent();
    }

    public boolean awaitsReader() {
        return counts && vote().isEmpty();
    }

    /// Whether a loop allows another try. Failed code gets none, even while the round's story is unread.
    public boolean canBeRepeated() {
        return vote().isEmpty() && !(counts && measured.rulesOutYes());
    }

    /// Such as `Yes, for the code alone`.
    public String words() {
        if (vote().isEmpty()) {
            return counts ? "Not graded yet" : "Not enough to tell";
        }
        return read().isPresent()
                ? debrief.orElseThrow().label()
                : vote().get().label() + (judged ? "" : ", for the code alone");
    }
}
