package onsite.app.platform.lifecycle;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.roundkinds.Workspace;
import onsite.coach.session.SessionState;
import onsite.exercise.ExerciseInfo;

/// Describes a type of timed session. [SessionRunner] serves it.
///
/// @param <V> its events
/// @param <S> the state that they replay to
public interface SessionType<V, S extends SessionState> {
    /// The page that starts a session, and lists the recent ones.
    ///
    /// @param summary of a finished session, such as `14 of 20`
    record StartPage<S extends SessionState>(
            String template,
            Function<Session<?, S>, String> summary,
            BiFunction<UserContext, SessionStartView<S>, Object> view) {}

    SessionStore.Format<V, S> format(ExerciseInfo exercise);

    /// Reads the start form, and returns the first events, given the mock round's id or an empty string. Slow or
    /// failing work belongs here, because the returned function runs in a transaction.
    Function<String, List<V>> begin(
            Context request, UserContext user, ExerciseInfo exercise, SessionStore<V, S> sessions);

    StartPage<S> startPage();

    void showRoom(Context request, UserContext user, Session<V, S> session);

    /// @param onward the URL at which the mock round continues
    void showDebrief(Context request, UserContext user, Session<V, S> session, Optional<String> onward);

    /// Whether it becomes a mock round of its own, if no mock round asked for it.
    default boolean isInterview() {
        return false;
    }

    /// Adds the routes that turn forms into events, usually with [SessionRunner#post].
    void addActions(RoutesConfig routes, SessionRunner<V, S> runner);

    /// An exercise that the person has deleted, if its sessions still open.
    default Optional<ExerciseInfo> deleted(UserContext user, String slug) {
        return Optional.empty();
    }

    /// Empty unless a mock round's interviewer discusses the session.
    default Optional<Workspace> workspace(Session<V, S> session) {
        return Optional.empty();
    }
}
