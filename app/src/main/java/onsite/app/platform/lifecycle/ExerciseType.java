package onsite.app.platform.lifecycle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.store.Journal;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.web.Routes;
import onsite.catalog.Diagnostic;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.CheckDepth;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.Slug;

/// Describes an exercise type that has one content folder per exercise. [ExerciseTypeFeature] turns it into a feature.
///
/// @param <E> the engine's model of one exercise
public interface ExerciseType<E> {
    /// The type's identifiers and display names.
    ///
    /// @param kind the prefix of its exercises' ids and URLs, such as `lab`
    /// @param folder in the content, such as `labs`
    /// @param plural such as `Labs`
    /// @param singular such as `Lab`; the plan shows it beside an exercise's name
    record Names(String kind, String folder, String plural, String singular) {}

    /// @param exercises in learning order
    /// @param diagnostics authoring errors; an exercise that has one is left out
    record Loaded<E>(Collection<E> exercises, List<Diagnostic> diagnostics) {}

    /// Verifies exercises during one run of `content check`. A cached pass expires when the class that declares the
    /// verifier changes, or an engine module that it uses.
    @FunctionalInterface
    interface Verifier<E> {
        Found verify(E exercise, CheckDepth depth) throws IOException, InterruptedException;

        /// Announces an exercise before the first [#verify], so that checks that mostly wait can run
        /// concurrently.
        default void select(E exercise) {}
    }

    Names names();

    PracticeMenuPlacement listing();

    /// @param content the root of the content folder
    Loaded<E> read(Path content);

    Slug slug(E exercise);

    /// The metadata that lists, search, the plan and mock interviews need. [ExerciseTypeFeature] adds the teaser
    /// question and picture.
    ExerciseInfo describe(E exercise, LoadedContent content);

    /// The exercises that one person has pasted. Returns the same instance until they change.
    default List<ExerciseInfo> pasted(Journal journal) {
        return List.of();
    }

    /// An exercise of another type in the same list, which belongs right after this one.
    default Optional<ExerciseId> companion(E exercise) {
        return Optional.empty();
    }

    Verifier<E> verifier(Path content, SharedProgramRunner shared);

    /// The kinds of mock round that ask for its exercises.
    default List<RoundKind> roundKinds() {
        return List.of();
    }

    /// Gives each of its [#roundKinds] a script; empty if the interviewer can't discuss its exercises.
    default Optional<InterviewAdapter<E>> interview() {
        return Optional.empty();
    }

    /// The editor adapter; empty unless the type is solved in the shared editor.
    default Optional<EditorAdapter<E>> code() {
        return Optional.empty();
    }

    /// The session adapter; empty unless the type is held as a timed session.
    ///
    /// @param exercises finds an exercise that exists
    default Optional<SessionType<?, ?>> session(AppContext app, Function<Slug, E> exercises) {
        return Optional.empty();
    }

    /// The work on a mock round's exercise, for a type that has neither the shared editor nor a timed session.
    default Optional<Workspace> workspace(AppContext app, UserContext user, E exercise, RoundExerciseState item) {
        return Optional.empty();
    }

    /// How its sessions are stored; empty unless their events alone decide their score.
    default Optional<SessionStore.Format<?, ?>> sessionFormat(E exercise) {
        return Optional.empty();
    }

    /// Empty unless the type takes code submissions.
    ///
    /// @param stage 1-based
    /// @param shared only use it when a submission arrives, because it may still be starting
    default Optional<Grader> grader(E exercise, int stage, SharedProgramRunner shared) {
        return Optional.empty();
    }

    /// Empty unless the exercise exists and can be started in a terminal. Should read as few files as possible.
    default Optional<CliAdapter> inTerminal(Slug slug, Path content) {
        return Optional.empty();
    }

    /// Routes besides those of the editor and the session.
    ///
    /// @param exercises in learning order; loads them on first use
    default Routes pages(AppContext app, Supplier<SequencedMap<Slug, E>> exercises) {
        return _ -> {};
    }
}
