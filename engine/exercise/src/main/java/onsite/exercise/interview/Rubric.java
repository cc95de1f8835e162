package onsite.exercise.interview;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/// The grading criteria for a round type.
///
/// @param criteria in order; not empty, with distinct ids
public record Rubric(RoundType round, List<Criterion> criteria) {

    /// @param id a slug, the key under which grades are stored
    /// @param question that the grade answers
    /// @param anchors observable behavior for each grade
    public record Criterion(String id, String name, String question, Map<Grade, String> anchors) {
        public Criterion {
            anchors = Map.copyOf(anchors);
            if (!anchors.keySet().equals(EnumSet.allOf(Grade.class))) {
                throw new IllegalArgumentException(
                        name + " needs an anchor for each grade, and has " + anchors.keySet());
            }
        }

        public String anchor(Grade grade) {
            return anchors.getOrDefault(grade, "");
        }
    }

    public Rubric {
        criteria = List.copyOf(criteria);
        if (criteria.isEmpty()
                || criteria.stream().map(Criterion::id).distinct().count() != criteria.size()) {
            throw new IllegalArgumentException("a rubric needs criteria of different names: " + criteria);
        }
    }
}
