package onsite.app.group.teaching;

import java.util.List;
import java.util.Set;
import onsite.app.platform.schedule.Assignment;
import onsite.exercise.ExerciseId;

/// The view model of an assignment's page for teachers: who is stuck, and why.
///
/// @param exercises those with the most stuck members first
/// @param comparing how many submissions have yet to be compared with known mistakes
/// @param commented the ids of the submissions that a teacher has commented on
public record AssignmentView(
        Assignment assignment,
        TeacherView.Block block,
        List<Exercise> exercises,
        int comparing,
        Set<String> commented) {
    public AssignmentView {
        exercises = List.copyOf(exercises);
        commented = Set.copyOf(commented);
    }

    public record Exercise(ExerciseId id, TeacherView.Row row, List<MistakeGroup> groups) {
        public Exercise {
            groups = List.copyOf(groups);
        }
    }

    public String address() {
        return TeacherPages.PATH + "/" + assignment.n();
    }

    List<MistakeGroup> groups() {
        return exercises.stream().flatMap(each -> each.groups().stream()).toList();
    }

    public boolean hasComment(MistakeGroup.Stuck stuck) {
        return commented.contains(stuck.run().id().text());
    }

    /// The members of a group whose latest try has no comment yet, or else all of them.
    public List<MistakeGroup.Stuck> recipients(MistakeGroup group) {
        List<MistakeGroup.Stuck> waiting =
                group.members().stream().filter(stuck -> !hasComment(stuck)).toList();
        return waiting.isEmpty() ? group.members() : waiting;
    }
}
