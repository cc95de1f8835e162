package onsite.app.exercises.systemdesign;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.RoundPanel;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.lifecycle.SessionRunner;
import onsite.app.platform.lifecycle.SessionStartView;
import onsite.app.platform.lifecycle.SessionStore;
import onsite.app.platform.lifecycle.SessionType;
import onsite.app.platform.lifecycle.SessionType.StartPage;
import onsite.app.platform.modelclient.BackgroundRequests;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.coach.session.Points;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.interviewer.SavedLines;
import onsite.systemdesign.DesignBrief;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ScaleRandomizer;
import onsite.systemdesign.UnsimulatedInterview;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignEvent.Begin;
import onsite.systemdesign.session.DesignSession;

/// Starts a system design interview, and shows its room and its debrief.
record DesignSessionType(AppContext app, Function<Slug, DesignInterview> interviews, BackgroundRequests proposals)
        implements SessionType<DesignEvent, DesignSession> {

    @Override
    public SessionStore.Format<DesignEvent, DesignSession> format(ExerciseInfo exercise) {
        return format(exercise.id(), interviews);
    }

    /// @param interviews isn't asked for a pasted question, whose sessions have their own facts
    static SessionStore.Format<DesignEvent, DesignSession> format(
            ExerciseId exercise, Function<Slug, DesignInterview> interviews) {
        Slug slug = exercise.slug();
        Function<List<TimedEvent<DesignEvent>>, Optional<DesignInterview>> interview =
                events -> ExerciseRegistry.isPasted(exercise)
                        ? PastedDesigns.frozen(slug, events)
                        : Optional.of(interviews.apply(slug));
        BiFunction<List<TimedEvent<DesignEvent>>, SavedLines, Optional<DesignSession>> replay =
                (events, saved) -> events.getFirst().event() instanceof Begin begin
                                && begin.design().equals(slug.text())
                        ? interview.apply(events).map(it -> new DesignSession(it, events, saved))
                        : Optional.empty();
        return new SessionStore.Format<>(
                exercise,
                DesignEntries.KIND,
                events -> replay.apply(events, SavedLines.NONE),
                DesignDebrief::scoreOf,
                DesignDrafts::asEvents,
                Optional.of(new SessionStore.Narration<>(
                        replay, state -> state.transcript().unsaved())));
    }

    @Override
    public boolean isInterview() {
        return true;
    }

    @Override
    public void addActions(RoutesConfig routes, SessionRunner<DesignEvent, DesignSession> runner) {
        new DesignInterviewActions(app).addTo(routes, runner);
        new DesignDraftRoutes(app, runner).addTo(routes);

        new CorrectionRoutes().addTo(routes, runner);
    }

    /// A mock round passes `level` as a query parameter.
    @Override
    public Function<String, List<DesignEvent>> begin(
            Context request,
            UserContext user,
            ExerciseInfo exercise,
            SessionStore<DesignEvent, DesignSession> sessions) {
        Optional<DesignBrief> pasted = brief(user, exercise);
        DesignInterview interview = interview(exercise, pasted);
        Level level = Optional.ofNullable(request.formParam("level"))
                .or(() -> FormParams.query(request, "level"))
                .flatMap(Level::of)
                .orElse(Level.SENIOR);
        Optional<ScaleParameters> last = sessions.all()
                .map(Session::state)
                .filter(it -> !it.isRepair())
                .findFirst()
                .map(DesignSession::scale);
        long seed = app.random().nextLong();
        String numbers =
                pasted.isPresent() ? "" : ScaleRandomizer.text(ScaleRandomizer.draw(interview, level, last, seed));

        String slug = interview.slug().text();
        LessonProgress lessons = user.lessons();
        boolean hasReadFirst = sessions.all().noneMatch(each -> each.state().isOver())
                && lessons.catalog()
                        .worked(interview.slug())
                        .filter(lessons::hasOpened)
                        .isPresent();
        return round -> {
            var begin = new Begin(slug, Optional.of(level), numbers, String.valueOf(seed), true, round, "", "", true);
            if (pasted.isPresent()) {
                return List.of(begin, new DesignEvent.Freeze(pasted.get()));
            }
            return hasReadFirst ? List.of(begin, new DesignEvent.Rehearse()) : List.of(begin);
        };
    }

    /// Empty unless the question was pasted.
    private static Optional<DesignBrief> brief(UserContext user, ExerciseInfo exercise) {
        return new PastedDesigns(user.journal())
                .find(exercise.id().slug().text())
                .map(entry -> entry.body().brief());
    }

    private DesignInterview interview(ExerciseInfo exercise, Optional<DesignBrief> pasted) {
        Slug slug = exercise.id().slug();
        return pasted.map(brief -> UnsimulatedInterview.of(slug, brief)).orElseGet(() -> interviews.apply(slug));
    }

    @Override
    public Optional<ExerciseInfo> deleted(UserContext user, String slug) {
        return Optional.of(slug)
                .filter(PastedDesigns::isId)
                .filter(id -> user.exercises().find(PastedDesigns.exercise(id)).isEmpty())
                .map(id -> PastedDesigns.describe(id, DesignBrief.withoutFacts("A question that you deleted")));
    }

    private static Optional<RoundState> round(UserContext user, String id) {
        return SessionId.of(id).flatMap(it -> RoundState.of(new MockEventLog(user.journal()).of(it)));
    }

    private static String summary(Session<?, DesignSession> over) {
        if (over.state().isRepair()) {
            return "A repair";
        }
        return over.storedScore()
                .filter(score -> score.measured().isEmpty() && score.points() > 0)
                .map(score -> score.points() + " of " + Points.MOST)
                .orElse("The debrief");
    }

    @Override
    public StartPage<DesignSession> startPage() {
        return new StartPage<>("exercises/systemdesign/start", DesignSessionType::summary, this::startView);
    }

    private DesignStartView startView(UserContext user, SessionStartView<DesignSession> start) {
        Optional<PastedDesignView> pasted = Optional.of(start.exercise())
                .filter(exercise -> ExerciseRegistry.isPasted(exercise.id()))
                .map(new FactProposals(app, proposals, user)::view);
        return new DesignStartView(
                interview(start.exercise(), pasted.map(it -> it.design().brief())), start, user.level(), pasted);
    }

    @Override
    public void showRoom(Context request, UserContext user, Session<DesignEvent, DesignSession> session) {
        String at = Objects.requireNonNullElse(request.queryParam("at"), "");
        Optional<RoundPanel> panel = app.roundPanel(
                request, session.state().mockRound(), session.store().format().exercise());
        // A model's turn may have ended before the panel was made, and the page wouldn't ask for its simulation.
        boolean isLed = panel.filter(RoundPanel::isLedByModel).isPresent();
        var room = DesignRoomView.of(app, isLed ? session.reloaded() : session, at, panel);
        app.show(
                request,
                "exercises/systemdesign/room",
                session.state().interview().title(),
                Section.PRACTICE,
                room);
    }

    @Override
    public Optional<Workspace> workspace(Session<DesignEvent, DesignSession> session) {
        return Optional.of(new DesignWorkspace(app, session));
    }

    @Override
    public void showDebrief(
            Context request, UserContext user, Session<DesignEvent, DesignSession> session, Optional<String> onward) {

        String title = "Debrief: " + session.state().interview().title();
        Optional<DebriefParts> parts =
                app.panels().debrief(app, user, session.state().mockRound());
        if (!session.state().isSimulated()) {
            var view = UnsimulatedDebrief.of(session, user, parts);
            app.show(request, "exercises/systemdesign/pasted-debrief", title, Section.MOCK, view);
            return;
        }
        boolean roundContinues = round(user, session.state().mockRound())
                .filter(it -> !it.ended())
                .isPresent();
        var view = DesignDebrief.of(session, onward, user.lessons(), parts, roundContinues);
        app.show(request, "exercises/systemdesign/debrief", title, Section.MOCK, view);
    }
}
