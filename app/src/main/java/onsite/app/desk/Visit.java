package onsite.app.desk;

import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.practice.Exercises;
import onsite.app.practice.NextStep;
import onsite.app.practice.NextSteps;
import onsite.app.practice.PracticeHistory;
import onsite.app.practice.SelfRating;
import onsite.app.store.Journal;
import onsite.app.store.Kind;
import onsite.app.store.Person;
import onsite.app.store.StoredTarget;
import onsite.app.submissions.DraftExchange;
import onsite.app.submissions.Lookup;
import onsite.app.submissions.Results;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;

/// What one visitor brings. [House#visit] makes it for each request.
///
/// @param rating for exercises that people rate themselves
/// @param lookup finds only the person's own submissions
/// @param drafts the text of each editor
/// @param results which suggest the next step
public record Visit(
        Person person,
        Journal journal,
        PracticeHistory practice,
        SelfRating rating,
        Lookup lookup,
        DraftExchange drafts,
        Results results,
        Supplier<NextSteps> recommending) {
    private static final int RECENT_SUBMISSIONS = 50;

    /// What's up next. Ask once for each page, because it ranks every exercise.
    public NextSteps next() {
        return recommending.get();
    }

    /// What to do when an exercise is done.
    public Optional<NextStep> next(ExerciseId done) {
        return results.next(done);
    }

    /// The language of the person's target, or the last one used, whichever is newer. Object
    /// designs in Java don't count, because many exist in no other language.
    public Optional<Language> usualLanguage() {
        Optional<StoredTarget> target = journal.entries(Kind.TARGET)
                .only()
                .filter(there -> !there.languages().isEmpty());
        return journal.history().newest(Optional.empty(), Optional.empty(), RECENT_SUBMISSIONS).stream()
                .filter(run -> !run.submission().exercise().is(Exercises.OBJECT)
                        || run.submission().language() != Language.JAVA)
                .findFirst()
                .filter(run ->
                        target.filter(there -> there.at().isAfter(run.at())).isEmpty())
                .map(run -> run.submission().language())
                .or(() -> target.map(there -> there.languages().first()));
    }
}
