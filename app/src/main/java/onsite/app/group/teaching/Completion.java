package onsite.app.group.teaching;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.group.teaching.AssignmentStatus.State;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.web.Member;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// One member's row in the list of who has finished an assignment. The teacher's page, its download and the member's
/// own page all show this record, and nothing else.
///
/// @param id the member's, which stays the same when their name changes
/// @param exercises empty if the member doesn't share it, or the assignment has none
public record Completion(String id, String name, String status, Optional<Count> exercises) {
    public record Count(long done, int assigned) {}

    static Completion notShared(Member member) {
        return new Completion(member.id(), member.name(), "Not shared", Optional.empty());
    }

    /// @param finder leaves out the exercises that no longer exist
    static Completion of(
            Member member,
            Assignment assignment,
            AssignmentProgress progress,
            Function<ExerciseId, Optional<ExerciseInfo>> finder) {
        if (assignment.task() instanceof Assignment.Loop loop) {
            boolean done = progress.of(member.person(), loop).state() == State.DONE;
            return new Completion(member.id(), member.name(), status(done), Optional.empty());
        }
        if (assignment.task() instanceof Assignment.Plan plan
                && plan.exercises().isEmpty()) {
            boolean follows = progress.follows(member.person(), assignment, plan);
            return new Completion(
                    member.id(), member.name(), follows ? "Uses the plan" : "Doesn't use the plan", Optional.empty());
        }
        List<ExerciseId> assigned = assignment.task().exercises().stream()
                .filter(id -> finder.apply(id).isPresent())
                .toList();
        long done = assigned.stream()
                .filter(id -> progress.of(member.person(), assignment, id).state() == State.DONE)
                .count();
        return new Completion(
                member.id(),
                member.name(),
                status(done > 0 && done == assigned.size()),
                Optional.of(new Count(done, assigned.size())));
    }

    private static String status(boolean finished) {
        return finished ? "Finished" : "Not finished";
    }

    /// Such as `Not finished, 3 of 12 done`.
    public String words() {
        return status
                + exercises
                        .map(count -> ", " + count.done() + " of " + count.assigned() + " done")
                        .orElse("");
    }

    /// The cells below [CompletionPages#COLUMNS].
    List<String> cells() {
        return List.of(
                name,
                status,
                exercises.map(count -> String.valueOf(count.done())).orElse(""),
                exercises.map(count -> String.valueOf(count.assigned())).orElse(""),
                id);
    }
}
