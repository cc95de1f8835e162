package onsite.app.teaching;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.practice.Assigned;
import onsite.app.practice.Exercises;
import onsite.app.store.Assignment;
import onsite.app.store.Assignments;
import onsite.app.store.Kind;
import onsite.app.store.Member;
import onsite.app.store.Person;
import onsite.app.store.Role;
import onsite.app.store.Store;
import onsite.app.teaching.Standing.State;
import onsite.career.application.Dates;
import onsite.exercise.ExerciseId;

/// The assigned exercises that are up next for a member.
public record DueWork(Store store, LocalDate today) {
    /// Until an assignment is due within this many days, a member's plan comes first. Otherwise a long list would
    /// displace it for months.
    private static final int DAYS_BEFORE_PLAN = 7;

    /// Sorted by due date. Empty for teachers.
    public List<Assigned> of(Person person, Exercises exercises) {
        var assignments = new Assignments(store);
        List<Assignment> lists = assignments.dueSince(today.minusDays(Course.DAYS_AFTER_DUE)).stream()
                .filter(each -> each.task() instanceof Assignment.ExerciseList)
                .toList();
        if (lists.isEmpty() || !store.members().find(person).map(Member::role).equals(Optional.of(Role.MEMBER))) {
            return List.of();
        }
        LocalDate last = hasPlan(person) ? today.plusDays(DAYS_BEFORE_PLAN) : LocalDate.MAX;
        List<Assignment> due =
                lists.stream().filter(each -> !each.due().isAfter(last)).toList();
        var standings = new Standings(assignments.own(person), due, exercises);
        List<Assigned> open = new ArrayList<>();
        for (Assignment assignment : due) {
            String note = assignment.title()
                    + (assignment.due().isBefore(today) ? ", was due " : ", due ")
                    + Dates.in(assignment.due(), today);
            for (ExerciseId id : assignment.task().exercises()) {
                if (standings.of(person, assignment, id).state() != State.DONE) {
                    open.add(new Assigned(id, note));
                }
            }
        }
        return open;
    }

    private boolean hasPlan(Person person) {
        return store.journal(person)
                .entries(Kind.TARGET)
                .only()
                .filter(target -> !target.date().isBefore(today))
                .isPresent();
    }
}
