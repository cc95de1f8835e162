package onsite.app.platform.context;

import io.javalin.http.Context;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.registry.ContentCheckTask;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundKinds;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.TimedStages;
import onsite.app.platform.store.Journal;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.web.Routes;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.session.SessionScore;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.Slug;

/// The extension point through which an exercise type provides its exercises, pages, graders and checks.
public interface Feature {
    ExercisesOfType exercisesOfType(LoadedContent content, Journal journal);

    /// Collects the exercises of all features.
    static ExerciseRegistry exercises(List<Feature> features, LoadedContent content, Journal journal) {
        return new ExerciseRegistry(features.stream()
                .map(feature -> feature.exercisesOfType(content, journal))
                .toList());
    }

    /// The routes for its exercises: `/KIND/SLUG`, unless [ExerciseRegistry#address] says otherwise.
    default Routes pages(AppContext app) {
        return _ -> {};
    }

    /// The grader for an exercise's submissions. Empty if the exercise is of another type, or takes no code.
    ///
    /// @param shared only use it once there's a submission, because it may still be starting
    default Optional<Grader> grader(ExerciseId exercise, LoadedContent content, SharedProgramRunner shared) {
        return Optional.empty();
    }

    /// Describes a judgement for the terminal. Empty if the exercise is of another type.
    default Optional<Report> report(GradedSubmission graded, LoadedContent content) {
        return Optional.empty();
    }

    /// Asks all features, and falls back to the default report.
    static Report report(List<Feature> features, GradedSubmission graded, LoadedContent content) {
        return features.stream()
                .flatMap(feature -> feature.report(graded, content).stream())
                .findFirst()
                .orElseGet(() -> Report.of(graded.judgement()));
    }

    /// Empty unless the exercise is of this type, and a mock round gives it points for each stage.
    default Optional<TimedStages> timing(ExerciseId exercise, LoadedContent content) {
        return Optional.empty();
    }

    /// The kinds of mock round that ask for its exercises.
    default List<RoundKind> roundKinds() {
        return List.of();
    }

    /// Collects the kinds of all features.
    static RoundKinds roundKinds(List<Feature> features) {
        return new RoundKinds(features.stream()
                .flatMap(feature -> feature.roundKinds().stream())
                .toList());
    }

    /// Asks all features.
    static Optional<TimedStages> timing(List<Feature> features, ExerciseId exercise, LoadedContent content) {
        return features.stream()
                .flatMap(feature -> feature.timing(exercise, content).stream())
                .findFirst();
    }

    /// Empty unless it has an exercise with this slug that can be started in a terminal.
    ///
    /// @param content the content folder rather than the loaded content, because a command reads as little as it
    ///     can
    default Optional<CliAdapter> inTerminal(Slug slug, Path content) {
        return Optional.empty();
    }

    /// The checks for `content check`. Coding problems have their own.
    default List<ContentCheckTask> checks(LoadedContent content, SharedProgramRunner shared) {
        return List.of();
    }

    /// Empty unless the exercise is of this type, and the events are those of a finished session.
    ///
    /// @param events as they're stored
    default Optional<SessionScore> score(ExerciseId exercise, List<TimedEvent<String>> events, LoadedContent content) {
        return Optional.empty();
    }

    /// Empty unless a round's exercise is of this type, and has its own editor or page.
    default Optional<Workspace> workspace(AppContext app, UserContext user, RoundState round, RoundExerciseState item) {
        return Optional.empty();
    }

    /// Empty unless the exercise is of this type, and is solved in the shared editor.
    ///
    /// @param request may name the `stage` and the `language` in its query
    default Optional<PracticeCode> practiceCode(AppContext app, Context request, ExerciseInfo exercise) {
        return Optional.empty();
    }
}
