package onsite.coach.plan;

import java.time.LocalDate;
import java.util.List;

/// @param doneMinutes already practiced on that day, before the plan was made
/// @param sessions in the order in which they are done
public record PlanDay(LocalDate date, StudyPhase phase, int doneMinutes, List<StudySession> sessions) {

    public PlanDay {
        sessions = List.copyOf(sessions);
    }

    /// The total minutes of all sessions.
    public int minutes() {
        return sessions.stream().mapToInt(StudySession::minutes).sum();
    }
}
