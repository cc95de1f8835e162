package onsite.app.platform.context;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.RankedRecommendations;
import onsite.app.platform.practice.SelfRatingService;
import onsite.app.platform.problemlists.SubmissionProgress;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ProblemLookup;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.report.ResultViewBuilder;
import onsite.app.platform.schedule.InterviewSchedule;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.submissions.DraftRequestHandler;
import onsite.app.platform.submissions.EarlierWorkLock;
import onsite.app.platform.submissions.RequestParameterResolver;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.interview.Level;

/// One user's state and services. [AppContext#user] builds it for each request.
///
/// @param rating for self-rated exercises
/// @param lookup finds only the user's own submissions
/// @param lock hides earlier work during a mock round; `lookup` and `drafts` obey it
/// @param drafts the saved text of each editor
/// @param results builds result views that suggest the next step
public record UserContext(
        PersonId person,
        Journal journal,
        PracticeHistory practice,
        SelfRatingService rating,
        RequestParameterResolver lookup,
        EarlierWorkLock lock,
        DraftRequestHandler drafts,
        ResultViewBuilder results,
        Supplier<RankedRecommendations> recommending,
        LoadedContent content) {
    private static final int RECENT_SUBMISSIONS = 50;

    /// The recommended next steps. Call it once per page, because it ranks every exercise.
    public RankedRecommendations next() {
        return recommending.get();
    }

    public LessonProgress lessons() {
        return LessonProgress.of(content, journal, practice);
    }

    public Notebook notebook() {
        return new Notebook(this);
    }

    /// The built-in coding problems, and the user's pasted ones.
    public ProblemLookup problems() {
        return lookup.problems();
    }

    public ExerciseRegistry exercises() {
        return practice.exercises();
    }

    /// The user's progress on each problem, read from their submissions.
    public SubmissionProgress progress() {
        return SubmissionProgress.of(journal.history().standings());
    }

    /// The interview that the user is preparing for.
    public Optional<StoredInterviewTarget> target() {
        return practice.target();
    }

    /// The user's real interviews, with their rounds.
    public InterviewSchedule interviews() {
        return practice.schedule();
    }

    /// The level that they're preparing for; senior without a target.
    public Level level() {
        return target().map(StoredInterviewTarget::level).orElse(Level.SENIOR);
    }

    /// The recommendation after finishing an exercise.
    public Optional<Recommendation> next(ExerciseId done) {
        return results.next(done);
    }

    /// The language of the user's interview target, or the last one they used, whichever is newer. Object designs
    /// in Java don't count, because many exist in no other language, and neither does SQL.
    public Optional<Language> usualLanguage() {
        Optional<StoredInterviewTarget> target =
                target().filter(there -> !there.languages().isEmpty());
        return journal.history().newestVerdicts(RECENT_SUBMISSIONS).stream()
                .filter(run -> run.submission().language() != Language.SQL)
                .filter(run -> !run.submission().exercise().is(ExerciseRegistry.OBJECT)
                        || run.submission().language() != Language.JAVA)
                .findFirst()
                .filter(run ->
                        target.filter(there -> there.at().isAfter(run.at())).isEmpty())
                .map(run -> run.submission().language())
                .or(() -> target.map(there -> there.languages().first()));
    }

    /// Whether a round asks for this exercise now.
    public boolean withholdsAnswer(ExerciseId exercise) {
        return lock.round(exercise).isPresent();
    }

    /// A sentence about when a solved problem comes back. Empty during its mock round, and after a failed attempt,
    /// which the plan schedules by another rule.
    public String comesBack(ExerciseId problem) {
        PracticeSnapshot remembered = practice.now();
        if (!problem.is(ExerciseId.PROBLEM) || remembered.failed().containsKey(problem) || withholdsAnswer(problem)) {
            return "";
        }
        return remembered
                .of(problem)
                .map(known -> practice.reviewDates().comesBack(known))
                .orElse("");
    }

    /// Whether the exercise has had its rating today. Help after that is free,
    /// or it would count against the next review.
    public boolean hasSolvedToday(ExerciseId exercise, Instant now) {
        var days = journal.zones().itinerary(practice.zone());
        return journal.history()
                .lastAccepted(exercise, Optional.empty())
                .filter(accepted -> days.dayOf(accepted.at()).equals(days.dayOf(now)))
                .isPresent();
    }
}
