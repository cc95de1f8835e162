package onsite.coach.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.coach.loop.RoundKind;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;

/// A candidate's practice history.
///
/// @param startedOn the first day of the plan; its weeks count from there
/// @param past their history with at least the exercises and cards to plan
/// @param minutesDone by day
/// @param mastery by topic, from 0 to 1; unknown for topics that aren't in the map
/// @param mocks the mock rounds that count toward readiness
public record StudyHistory(
        LocalDate startedOn,
        Map<ExerciseId, Past> past,
        Map<LocalDate, Integer> minutesDone,
        Map<String, Double> mastery,
        List<Mock> mocks) {

    public record Mock(RoundKind kind, LocalDate on) {
        RoundType type() {
            return kind.type();
        }
    }

    /// @param on the day of the last attempt
    /// @param times how often they finished it
    /// @param failed whether they couldn't solve it the last time, or only with the editorial
    /// @param imported whether the last attempt was on another site
    /// @param helped whether the last attempt took hints or the editorial
    /// @param due the day on which it's due again; empty for attempts that are only planned, or have no rating
    public record Past(
            LocalDate on, int times, boolean failed, boolean imported, boolean helped, Optional<LocalDate> due) {
        public Past(LocalDate on, int times, boolean failed) {
            this(on, times, failed, false, false, Optional.empty());
        }

        /// A copy for an attempt on another site. It's too late for a first review, so that counts as done.
        public Past elsewhere() {
            return new Past(on, failed ? times : 2, failed, true, false, Optional.empty());
        }
    }

    public StudyHistory {
        past = Map.copyOf(past);
        minutesDone = Map.copyOf(minutesDone);
        mastery = Map.copyOf(mastery);
        mocks = List.copyOf(mocks);
    }

    /// A history without mock rounds.
    public StudyHistory(
            LocalDate startedOn,
            Map<ExerciseId, Past> past,
            Map<LocalDate, Integer> minutesDone,
            Map<String, Double> mastery) {
        this(startedOn, past, minutesDone, mastery, List.of());
    }

    public StudyHistory with(List<Mock> done) {
        return new StudyHistory(startedOn, past, minutesDone, mastery, done);
    }

    /// How many mock rounds of a kind came before a day.
    int mocksBefore(LocalDate day, RoundKind kind) {
        return (int) mocks.stream()
                .filter(each -> each.kind().equals(kind) && each.on().isBefore(day))
                .count();
    }

    /// This history once these days have gone as planned.
    StudyHistory after(List<PlanDay> days) {
        Map<ExerciseId, Past> done = new HashMap<>(past);
        List<Mock> rounds = new ArrayList<>(mocks);
        for (PlanDay day : days) {
            day.sessions().stream()
                    .filter(session -> session.kind() == StudySession.Kind.MOCK)
                    .forEach(session -> rounds.add(new Mock(session.roundKind(), day.date())));
            day.sessions().stream()
                    .flatMap(session -> session.items().stream())
                    .forEach(id -> done.merge(
                            id,
                            new Past(day.date(), 1, false),
                            (before, _) -> new Past(day.date(), before.times() + 1, false)));
        }
        return new StudyHistory(startedOn, done, minutesDone, mastery, rounds);
    }

    boolean isImported(ExerciseId id) {
        Past last = past.get(id);
        return last != null && last.imported();
    }

    int minutesOn(LocalDate day) {
        return minutesDone.getOrDefault(day, 0);
    }
}
