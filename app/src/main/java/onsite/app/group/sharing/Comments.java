package onsite.app.group.sharing;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.TutorExchange;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.web.Member;
import onsite.exercise.ExerciseId;

/// Adds, reads and erases the comments on members' work. Callers check who may.
public record Comments(AppContext app) {
    private ThreadStore threads() {
        return new ThreadStore(app.store());
    }

    private JournalEntries<Comment> of(PersonId owner) {
        return app.store().journal(owner).entries(Comment.KIND);
    }

    /// Oldest first.
    List<JournalEntry<Comment>> on(PersonId owner, String work) {
        return of(owner).current(work + "/");
    }

    /// @param id from [AppContext#newId]; the same for every member who gets this comment
    public void add(PersonId owner, String work, SubmissionId id, Comment comment) {
        app.store().inTransaction(owner, () -> {
            of(owner).put(work + "/" + id, comment, app.now());
            threads().noteComment(owner, work, comment.byTeacher(), app.now());
        });
    }

    /// How many members got the comment with this id.
    public int recipients(String id) {
        return threads().withComment(id).size();
    }

    /// Erases a teacher's comment for everyone who got it.
    ///
    /// @return false if this teacher wrote no such comment
    boolean erase(Member teacher, String id) {
        boolean found = false;
        for (ThreadStore.WorkThread thread : threads().withComment(id)) {
            String entry = thread.work() + "/" + id;
            if (of(thread.person())
                    .find(entry)
                    .filter(it -> it.body().authorId().equals(teacher.id()))
                    .isPresent()) {
                found = true;
                app.store().journal(thread.person()).erasures().erase(Erasable.Type.COMMENT, entry, app.now());
                if (latestByTeacher(thread.person(), thread.work()).isEmpty()) {
                    threads().noteNoTeacherComments(thread.person(), thread.work());
                }
            }
        }
        return found;
    }

    Optional<JournalEntry<Comment>> latestByTeacher(PersonId owner, String work) {
        return on(owner, work).reversed().stream()
                .filter(entry -> entry.body().byTeacher())
                .findFirst();
    }

    /// Notes that one side has opened the work.
    void markRead(SharedWork work, boolean byTeacher) {
        PersonId owner = work.owner().person();
        boolean isNew = threads().of(owner).stream()
                .filter(thread -> thread.work().equals(work.id()))
                .anyMatch(thread -> byTeacher ? thread.unreadByTeachers() : thread.unreadByMember());
        if (!isNew) {
            return;
        }
        threads().markRead(owner, work.id(), byTeacher);
        if (!byTeacher && work.submission().isPresent()) {
            countAsHint(owner, work.submission().get());
        }
    }

    /// Whoever solves an exercise after reading a teacher's comment hasn't solved it alone.
    private void countAsHint(PersonId owner, StoredSubmission stored) {
        Journal journal = app.store().journal(owner);
        ExerciseId exercise = stored.submission().exercise();
        boolean isSolved = journal.history()
                .lastAccepted(exercise, Optional.empty())
                .filter(accepted -> !accepted.at().isBefore(stored.at()))
                .isPresent();
        if (!isSolved) {
            String hint = "A teacher commented on [your code]("
                    + SharedWorkPages.ownAddress(stored.id().text()) + ").";
            new HintLog(journal).record(ExerciseStage.whole(exercise), TutorExchange.ofMistake(hint, true), app.now());
        }
    }
}
