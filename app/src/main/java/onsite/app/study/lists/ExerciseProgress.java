package onsite.app.study.lists;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.ReviewDates;
import onsite.app.platform.problemlists.ProblemQuery.State;
import onsite.app.platform.problemlists.SearchExcerpt;
import onsite.app.platform.problemlists.SubmissionProgress;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.registry.RunnableSystemListing;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;

/// A user's progress on each exercise.
///
/// @param submitted determines the state of coding problems, and what was attempted
/// @param running the slug of the system that is running
record ExerciseProgress(
        PracticeSnapshot remembered,
        SubmissionProgress submitted,
        Optional<String> running,
        Set<String> starred,
        ReviewDates dates) {

    static ExerciseProgress of(UserContext user, Optional<Language> language, Optional<String> running) {
        PracticeSnapshot remembered = user.practice().now();
        SubmissionProgress submitted =
                SubmissionProgress.in(language, user.journal().history().standings());
        Stream<ExerciseId> done =
                user.exercises().all(ExerciseId.PROBLEM).map(ExerciseInfo::id).filter(remembered::isDone);
        return new ExerciseProgress(
                remembered,
                language.isPresent() ? submitted : submitted.withSolved(done),
                running,
                user.notebook().starred(),
                user.practice().reviewDates());
    }

    State state(ExerciseId id) {
        if (id.is(ExerciseId.PROBLEM)) {
            return submitted.state(id.slug());
        }
        if (remembered.isDone(id)) {
            return State.SOLVED;
        }
        boolean tried = isRunning(id) || ExerciseStage.ids(id).stream().anyMatch(submitted.exercises()::containsKey);
        return tried ? State.TRIED : State.NEW;
    }

    private boolean isRunning(ExerciseId id) {
        return id.is(RunnableSystemListing.KIND)
                && running.equals(Optional.of(id.slug().text()));
    }

    /// @param exercises other than cards, which are already counted
    ListTally tally(List<ExerciseInfo> exercises) {
        long done = exercises.stream()
                .filter(each -> state(each.id()) == State.SOLVED)
                .count();
        long systems = exercises.stream()
                .filter(each -> each.id().is(RunnableSystemListing.KIND))
                .count();
        return new ListTally(exercises.size(), (int) done, (int) systems, false);
    }

    ExerciseListItem item(ExerciseInfo exercise, Optional<Recommendation> next) {
        ExerciseId id = exercise.id();
        State state = state(id);
        String standing = switch (state) {
            case NEW -> "";
            case TRIED -> isRunning(id) ? "Running" : "Started";
            case SOLVED -> remembered.of(id).map(dates::standing).orElse("Done");
        };

        return new ExerciseListItem(
                ExerciseRegistry.address(id),
                SearchExcerpt.plain(exercise.name()),
                SearchExcerpt.plain(exercise.question()),
                "",
                Optional.of(exercise),
                state,
                standing,
                starred.contains(id.text()),
                next);
    }
}
