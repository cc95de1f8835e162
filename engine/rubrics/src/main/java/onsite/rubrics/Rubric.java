package onsite.rubrics;

import java.util.List;
import java.util.Optional;
import onsite.exercise.interview.Level;

/// What the interviewer listens for in one type of answer, and asks about.
///
/// @param deeper follow-up questions that fit any claim, for the second and third level
public record Rubric(String name, List<Criterion> criteria, List<String> deeper) {

    /// @param needed the lowest level at which a yes needs it; empty if only a strong yes does
    /// @param scope whether missing it lowers the level that the answer fits, instead of the vote
    /// @param asks how to tell that it was covered
    /// @param probe the question for a candidate who hasn't covered it
    public record Criterion(String id, String name, Optional<Level> needed, boolean scope, String asks, String probe) {

        public boolean isNeededAt(Level level) {
            return needed.filter(from -> from.compareTo(level) <= 0).isPresent();
        }

        /// Criteria of a higher level are left out.
        public boolean countsAt(Level level) {
            return needed.isEmpty() || isNeededAt(level);
        }
    }

    public Rubric {
        criteria = List.copyOf(criteria);

        deeper = List.copyOf(deeper);
    }

    public Optional<Criterion> criterion(String id) {
        return criteria.stream().filter(each -> each.id().equals(id)).findFirst();
    }
}
