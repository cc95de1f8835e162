package onsite.app.study.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.exercise.ExerciseId;

/// A to-do list for one day.
///
/// @param targetAt when the candidate set the target that the list is based on; without one, the day of the interview
///     that it's based on, or else the epoch
/// @param minutes for all of its steps, if the candidate said that they have more or less time than usual
public record DailyTodoList(
        List<Step> steps,
        Instant targetAt,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> minutes) {
    /// The to-do list of a day, by its date.
    public static final JournalEntryKind<DailyTodoList> KIND =
            JournalEntryKind.of("day", DailyTodoList.class, Trait.COUNTED_BY_ID, Trait.COMPUTED);

    public DailyTodoList {
        steps = List.copyOf(steps);
    }

    public DailyTodoList(List<Step> steps, Instant targetAt) {
        this(steps, targetAt, Optional.empty());
    }

    DailyTodoList with(List<Step> others) {
        return new DailyTodoList(others, targetAt, minutes);
    }

    /// Has a day's list made again, as a new target does. Its finished steps stay.
    public static void expire(Journal journal, LocalDate day, Instant now) {
        var lists = journal.entries(KIND);
        lists.find(day.toString())
                .ifPresent(old -> lists.put(
                        old.id(),
                        new DailyTodoList(old.body().steps(), now, old.body().minutes()),
                        now));
    }

    /// @param kind such as `review`
    /// @param address of the page where it is done; may be empty
    /// @param exercises that it is about, as text; may be empty
    /// @param done whether the candidate checked it off
    public record Step(String kind, String title, String address, List<String> exercises, int minutes, boolean done) {

        public Step {
            if (kind.isBlank() || title.isBlank() || !address.matches("(/[^/\\\\].*)?")) {
                throw new IllegalArgumentException("a step needs a title and a page of Onsite");
            }
            exercises = List.copyOf(exercises);
            exercises.forEach(ExerciseId::of);
        }

        public List<ExerciseId> ids() {
            return exercises.stream().map(ExerciseId::of).toList();
        }

        public Step finished() {
            return new Step(kind, title, address, exercises, minutes, true);
        }
    }
}
