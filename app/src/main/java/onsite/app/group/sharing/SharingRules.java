package onsite.app.group.sharing;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.schedule.AssignmentStore;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;
import onsite.exercise.ExerciseId;
import onsite.exercise.TestScope;

/// Decides which of one member's work teachers may open, as of the moment when it's created.
public final class SharingRules {
    private final AssignmentStore assignments;
    private final Member owner;
    private final LocalDate today;
    private final Set<String> shared;

    SharingRules(AppContext app, Member owner) {
        this.assignments = new AssignmentStore(app.store());
        this.owner = owner;
        this.today = app.today();
        this.shared = new ThreadStore(app.store())
                .of(owner.person()).stream()
                        .filter(ThreadStore.WorkThread::shared)
                        .map(ThreadStore.WorkThread::work)
                        .collect(Collectors.toSet());
    }

    /// Why teachers can open a piece of work.
    public enum Access {
        PRIVATE,
        /// The member has shared this piece.
        SHARED,
        /// It's for an assignment, and the member shares such code.
        ASSIGNED
    }

    Access toRound(String id) {
        return isStudent() && shared.contains(id) ? Access.SHARED : Access.PRIVATE;
    }

    Access to(StoredSubmission stored) {
        boolean isOwnInput = stored.scope() instanceof TestScope.Custom;
        Optional<Instant> since = isOwnInput
                ? Optional.empty()
                : assignedSince(stored.submission().exercise());
        return to(stored.id(), stored.at(), since);
    }

    /// Those of the tries at one exercise that teachers can open.
    List<TryQueries.Try> open(ExerciseId exercise, List<TryQueries.Try> tries) {
        Optional<Instant> since = assignedSince(exercise);
        return tries.stream()
                .filter(each -> to(each.id(), each.at(), since) != Access.PRIVATE)
                .toList();
    }

    private Access to(SubmissionId id, Instant at, Optional<Instant> assignedSince) {
        if (!isStudent()) {
            return Access.PRIVATE;
        }
        if (assignedSince.isPresent() && !id.wasImported() && !at.isBefore(assignedSince.get())) {
            return Access.ASSIGNED;
        }
        return shared.contains(id.text()) ? Access.SHARED : Access.PRIVATE;
    }

    /// A member who becomes a teacher gets no assignments, and shares nothing anymore.
    private boolean isStudent() {
        return owner.role() == Role.MEMBER;
    }

    private Optional<Instant> assignedSince(ExerciseId exercise) {
        return assignments.dueSince(today.minusDays(Assignment.DAYS_AFTER_DUE), owner.person()).stream()
                .filter(each -> each.task().exercises().contains(ExerciseStage.whole(exercise)))
                .map(each -> assignments.codeSince(each).get(owner.person()))
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder());
    }
}
