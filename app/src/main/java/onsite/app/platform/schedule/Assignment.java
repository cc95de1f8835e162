package onsite.app.platform.schedule;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;

/// A task that a teacher assigned to a class, or to the whole group.
///
/// @param n its database id
/// @param at when it was assigned
/// @param classroom the number of its class; empty for the whole group
public record Assignment(long n, String title, Task task, LocalDate due, Instant at, Optional<Long> classroom) {
    /// After this many days, an assignment disappears for everybody, including teachers.
    public static final int DAYS_AFTER_DUE = 14;

    public sealed interface Task {
        /// The only exercises whose progress teachers can see.
        List<ExerciseId> exercises();
    }

    public record ExerciseList(List<ExerciseId> exercises) implements Task {
        public ExerciseList {
            exercises = List.copyOf(exercises);
        }
    }

    /// An interview target, from which each member gets a personal plan until the due date.
    ///
    /// @param company empty for a typical one
    /// @param minutesADay the default for people who haven't set their own
    /// @param list the id of a known list to work through
    /// @param exercises of that list, when it was assigned
    public record Plan(
            Optional<Slug> company, Level level, int minutesADay, Optional<String> list, List<ExerciseId> exercises)
            implements Task {
        public Plan {
            exercises = List.copyOf(exercises);
        }
    }

    /// @param seed tells the assigned loop from those that people start on their own
    public record Loop(Slug company, Level level, long seed) implements Task {
        @Override
        public List<ExerciseId> exercises() {
            return List.of();
        }
    }
}
