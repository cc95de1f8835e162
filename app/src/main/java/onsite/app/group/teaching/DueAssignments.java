package onsite.app.group.teaching;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.group.people.MemberStore;
import onsite.app.group.teaching.AssignmentStatus.State;
import onsite.app.platform.registry.AssignedExercise;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.schedule.AssignmentStore;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;
import onsite.career.application.DateLabels;
import onsite.exercise.ExerciseId;

/// The assigned exercises that are up next for a member.
public record DueAssignments(Store store, LocalDate today) {
    /// Until an assignment is due within this many days, a member's plan comes first. Otherwise a long list would
    /// displace it for months.
    private static final int DAYS_BEFORE_PLAN = 7;

    /// Sorted by due date. Empty for teachers.
    public List<AssignedExercise> of(PersonId person, ExerciseRegistry exercises) {
        var assignments = new AssignmentStore(store);
        List<Assignment> lists = assignments.dueSince(today.minusDays(Assignment.DAYS_AFTER_DUE), person).stream()
                .filter(each -> each.task() instanceof Assignment.ExerciseList)
                .toList();
        if (lists.isEmpty()
                || !new MemberStore(store).find(person).map(Member::role).equals(Optional.of(Role.MEMBER))) {
            return List.of();
        }
        LocalDate last = hasPlan(person) ? today.plusDays(DAYS_BEFORE_PLAN) : LocalDate.MAX;
        List<Assignment> due =
                lists.stream().filter(each -> !each.due().isAfter(last)).toList();
        var standings = new AssignmentProgress(AssignmentProgressQueries.own(assignments, person), due, exercises);
        List<AssignedExercise> open = new ArrayList<>();
        for (Assignment assignment : due) {
            String note = assignment.title()
                    + (assignment.due().isBefore(today) ? ", was due " : ", due ")
                    + DateLabels.in(assignment.due(), today);
            for (ExerciseId id : assignment.task().exercises()) {
                if (standings.of(person, assignment, id).state() != State.DONE) {
                    open.add(new AssignedExercise(id, note));
                }
            }
        }
        return List.copyOf(open);
    }

    private boolean hasPlan(PersonId person) {
        return store.journal(person)
                .entries(StoredInterviewTarget.KIND)
                .only()
                .filter(target -> !target.date().isBefore(today))
                .isPresent();
    }
}
