package onsite.app.group.teaching;

import java.util.List;
import java.util.Optional;
import onsite.app.group.people.Classroom;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.web.Member;

/// Who gets which assignment.
///
/// @param students the members who aren't teachers
record Enrollment(List<Member> students, List<Classroom> classrooms) {
    /// Empty for an assignment to the whole group.
    Optional<Classroom> classroom(Assignment assignment) {
        return classrooms.stream()
                .filter(each -> assignment.classroom().equals(Optional.of(each.n())))
                .findFirst();
    }

    List<Member> students(Assignment assignment) {
        return assignment.classroom().isEmpty()
                ? students
                : classroom(assignment).map(this::students).orElse(List.of());
    }

    List<Member> students(Classroom classroom) {
        return students.stream().filter(classroom::has).toList();
    }
}
