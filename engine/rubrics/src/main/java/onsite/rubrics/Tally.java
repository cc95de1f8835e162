package onsite.rubrics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;

/// How a [Reading] got its vote. It's stored, so that its debrief survives a change of the rubrics.
///
/// @param rubrics as they were when the vote was counted
/// @param votes one for each answer, in order
/// @param fits see [Reading#fits]
public record Tally(Map<AnswerType, Rubric> rubrics, List<Grade> votes, Level fits) {
    public Tally {
        rubrics = Map.copyOf(rubrics);
        votes = List.copyOf(votes);
    }

    static Tally of(List<Assessment> assessments, Level fits) {
        Map<AnswerType, Rubric> rubrics = new HashMap<>();
        for (Assessment each : assessments) {
            // The reader may have answered this criterion for only some answers.
            rubrics.merge(
                    each.answer().type(),
                    each.rubric(),
                    (kept, next) -> kept.criterion(Rubric.SIZE).isPresent() ? kept : next);
        }
        return new Tally(rubrics, assessments.stream().map(Assessment::vote).toList(), fits);
    }

    boolean covers(List<Reading.Part> parts) {
        return votes.size() == parts.size()
                && parts.stream()
                        .allMatch(part -> rubrics.containsKey(part.answer().type()));
    }

    List<Assessment> assessments(List<Reading.Part> parts, Level level) {
        List<Assessment> all = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            Reading.Part part = parts.get(i);
            Rubric rubric =
                    Objects.requireNonNull(rubrics.get(part.answer().type())).askedIn(part.findings());
            all.add(new Assessment(part.whole(), part.findings(), level, rubric, Optional.of(votes.get(i))));
        }
        return List.copyOf(all);
    }
}
