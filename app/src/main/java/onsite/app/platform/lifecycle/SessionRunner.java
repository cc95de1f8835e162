package onsite.app.platform.lifecycle;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.lifecycle.SessionType.StartPage;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.MockRoundLinker;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.coach.session.SessionState;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;

/// Serves one [SessionType]: `/KIND/SLUG` starts a session, and `/KIND/SLUG/ID` shows its room, then the debrief.
///
/// @param kind the prefix of the exercises' ids
/// @param only the one exercise that it serves; empty for all of the kind. Add such a runner's routes first
public record SessionRunner<V, S extends SessionState>(
        AppContext app, String kind, Optional<Slug> only, SessionType<V, S> type) implements Routes {
    private static final int RECENT = 20;

    public SessionRunner(AppContext app, String kind, SessionType<V, S> type) {
        this(app, kind, Optional.empty(), type);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(startPath(), request -> showStart(request, type.startPage()));
        routes.post(startPath(), RepeatedForms.once(this::begin));
        routes.get(path(""), this::show);

        type.addActions(routes, this);
    }

    /// The route of a session, followed by `suffix`.
    public String path(String suffix) {
        return startPath() + "/{id}" + suffix;
    }

    private String startPath() {
        return "/" + kind + "/" + only.map(Slug::text).orElse("{slug}");
    }

    /// Adds a form's route. Once the session is over, it only redirects to the debrief.
    public void post(RoutesConfig routes, String suffix, BiConsumer<Context, Session<V, S>> action) {
        postWithQuery(routes, suffix, (request, session) -> {
            action.accept(request, session);
            return "";
        });
    }

    /// Like [#post], for an action that returns the query of the redirect, such as `?at=feed`.
    public void postWithQuery(RoutesConfig routes, String suffix, BiFunction<Context, Session<V, S>, String> action) {
        routes.post(path(suffix), request -> {
            Session<V, S> session = load(request);
            String query = session.state().isOver() ? "" : action.apply(request, session);
            request.redirect(session.address() + query, HttpStatus.SEE_OTHER);
        });
    }

    /// Loads the session whose id is in the URL.
    public Session<V, S> load(Context request) {
        UserContext user = app.user(request);
        return sessions(user, exerciseOfSession(request, user)).get(request.pathParam("id"));
    }

    /// The work in the session that a mock round has opened; empty before that.
    public Optional<Workspace> workspace(UserContext user, RoundExerciseState item) {
        Optional<SubmissionId> id =
                SubmissionId.of(item.room().substring(item.room().lastIndexOf('/') + 1));
        return user.exercises()
                .find(item.exercise())
                .or(() -> type.deleted(user, item.exercise().slug().text()))
                .flatMap(exercise -> id.flatMap(sessions(user, exercise)::find))
                .flatMap(type::workspace);
    }

    private ExerciseInfo exercise(Context request, UserContext user) {
        return user.exercises().named(kind, slug(request));
    }

    private ExerciseInfo exerciseOfSession(Context request, UserContext user) {
        return type.deleted(user, slug(request)).orElseGet(() -> exercise(request, user));
    }

    private String slug(Context request) {
        return only.map(Slug::text).orElseGet(() -> request.pathParam("slug"));
    }

    private SessionStore<V, S> sessions(UserContext user, ExerciseInfo exercise) {
        return new SessionStore<>(type.format(exercise), user.journal(), app.clock(), Optional.of(mockRounds(user)));
    }

    private MockRoundLinker mockRounds(UserContext user) {
        return app.rooms().apply(user.person());
    }

    private void showStart(Context request, StartPage<S> page) {
        UserContext user = app.user(request);
        ExerciseInfo exercise = exercise(request, user);
        var recent = sessions(user, exercise)
                .all()
                .limit(RECENT)
                .map(session -> attempt(user, session, page))
                .toList();
        Object view = page.view().apply(user, new SessionStartView<>(exercise, recent));
        app.show(request, page.template(), exercise.name(), Section.PRACTICE, view);
    }

    private SessionStartView.Attempt<S> attempt(UserContext user, Session<V, S> session, StartPage<S> page) {
        S state = session.state();
        String summary = state.isOver() ? page.summary().apply(session) : "Unfinished";
        if (state.isOver() && mockRounds(user).isRetry(state.mockRound())) {
            summary = "Practice";
        }
        FormattedTime at = app.formatted(session.began());
        return new SessionStartView.Attempt<>(session.address(), state, !state.isOver(), summary, at);
    }

    /// Starts a session. A mock round passes its id in the `round` query parameter.
    private void begin(Context request) {
        UserContext user = app.user(request);
        request.redirect(begin(request, user, exercise(request, user)), HttpStatus.SEE_OTHER);
    }

    /// Returns the new session's URL.
    private String begin(Context request, UserContext user, ExerciseInfo exercise) {
        SessionStore<V, S> sessions = sessions(user, exercise);
        Function<String, List<V>> first = type.begin(request, user, exercise, sessions);
        SubmissionId id = app.newId();
        var item = new RoundPlan.Item(exercise.rounds().getFirst(), exercise.id(), exercise.minutes());
        user.journal().inTransaction(() -> {
            String round = FormParams.query(request, "round")
                    .or(() -> type.isInterview() ? Optional.of("") : Optional.empty())
                    .map(sender -> mockRounds(user)
                            .enter(sender, item, sessions.address(id))
                            .text())
                    .orElse("");
            sessions.begin(id, first.apply(round));
        });
        return sessions.address(id);
    }

    public void show(Context request) {
        UserContext user = app.user(request);
        Session<V, S> session = load(request);
        S state = session.state();

        if (!state.isOver()) {
            type.showRoom(request, user, session);
        } else {
            if (state.isMeasured()) {
                var _ = session.score(); // an imported session may have none yet, and its round shows the rows
            }
            type.showDebrief(request, user, session, mockRounds(user).onward(state.mockRound()));
        }
    }
}
