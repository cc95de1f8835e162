package onsite.app.exercises.questions;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.exercise.interview.Question;

/// Adds to one person's pasted behavioral questions and lines of their résumé.
record PastedQuestionStore(AppContext app, UserContext user) {

    static final String FULL = "You can have up to " + PastedQuestion.COUNT_MAX
            + " behavioral questions and résumé lines. Delete one first.";

    JournalEntries<PastedQuestion> entries() {
        return user.journal().entries(PastedQuestion.KIND);
    }

    /// Returns its id, which is the earlier one if it's there already; empty if there's no room for it.
    Optional<String> add(PastedQuestion question) {
        return app.store().callInTransaction(user.person(), () -> {
            List<JournalEntry<PastedQuestion>> all = entries().current();
            Optional<String> same = all.stream()
                    .filter(entry -> entry.body().equals(question))
                    .map(JournalEntry::id)
                    .findFirst();
            if (same.isPresent() || all.size() >= PastedQuestion.COUNT_MAX) {
                return same;
            }
            String id = Question.PASTED + "-" + app.newId().text();
            entries().put(id, question, app.now());
            return Optional.of(id);
        });
    }
}
