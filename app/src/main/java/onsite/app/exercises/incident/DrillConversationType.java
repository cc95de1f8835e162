package onsite.app.exercises.incident;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.DebriefParts;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.FeedbackLink;
import onsite.app.platform.session.Session;
import onsite.app.platform.session.SessionRunner;
import onsite.app.platform.session.SessionStore;
import onsite.app.platform.session.SessionType;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Slug;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.OperatorAction;
import onsite.incident.shift.DrillConversation;
import onsite.incident.shift.ShiftEvent;

/// Drills held as a conversation, which counts as a mock round. They share their start page with live shifts.
record DrillConversationType(AppContext app, Function<Slug, Drill> drills)
        implements SessionType<ShiftEvent, DrillConversation> {
    private static final int CHARACTERS_MAX = 2_000;
    private static final Pattern OPENING = Pattern.compile(
            "(?i)^(?:(?:ok|okay|first|then|now|so),? )*(?:i['’]d|i['’]ll|i would|i will|let['’]s|we should|i|we) ");

    @Override
    public SessionStore.Format<ShiftEvent, DrillConversation> format(ExerciseInfo exercise) {
        return format(drills.apply(exercise.id().slug()));
    }

    static SessionStore.Format<ShiftEvent, DrillConversation> format(Drill drill) {
        ExerciseId id = DrillType.id(drill);
        return new SessionStore.Format<>(
                id,
                ShiftEntries.KIND,
                events -> events.getFirst().event() instanceof ShiftEvent.Begin begin
                                && begin.exercise().equals(id.text())
                                && begin.talk().isPresent()
                        ? Optional.of(new DrillConversation(drill, events))
                        : Optional.empty(),
                DrillConversationDebrief::scoreOf);
    }

    @Override
    public Optional<StartPage<DrillConversation>> startPage() {
        return Optional.empty();
    }

    @Override
    public Function<String, List<ShiftEvent>> begin(
            Context request,
            UserContext user,
            ExerciseInfo exercise,
            SessionStore<ShiftEvent, DrillConversation> sessions) {
        return round -> List.of(new ShiftEvent.Begin(
                0, exercise.id().text(), Optional.of("yes"), Optional.of(round), Optional.empty()));
    }

    @Override
    public boolean isInterview() {
        return true;
    }

    @Override
    public void addActions(RoutesConfig routes, SessionRunner<ShiftEvent, DrillConversation> runner) {
        runner.post(routes, "/talk/say", this::say);
        runner.post(routes, "/talk/do", this::act);
        runner.post(routes, "/talk/cause", this::nameCause);
        runner.post(
                routes,
                "/talk/end",
                (_, session) -> session.append(new ShiftEvent.End(second(session), ShiftEvent.Ending.STOPPED)));
    }

    private void act(Context context, Session<ShiftEvent, DrillConversation> session) {
        if (!session.state().hasNamedCause()) {
            session.append(new ShiftEvent.Action(second(session), ShiftRoutes.action(context)));
        }
    }

    private void nameCause(Context context, Session<ShiftEvent, DrillConversation> session) {
        if (!session.state().hasNamedCause()) {
            Drill drill = session.state().drill();
            session.append(DrillService.cause(drill, second(session), field -> FormParams.field(context, field)));
        }
    }

    private int second(Session<ShiftEvent, DrillConversation> session) {
        return Math.clamp(Duration.between(session.began(), app.now()).toSeconds(), 0, 999_999);
    }

    /// Handles a chat message. Only an exact command runs an action; for a near match, the interviewer asks for
    /// confirmation.
    private void say(Context context, Session<ShiftEvent, DrillConversation> session) {
        DrillConversation state = session.state();
        if (state.hasNamedCause() && !state.hasQuestionsLeft()) {
            return;
        }
        String text = FormParams.text(context, "text", CHARACTERS_MAX);
        if (state.hasNamedCause()) {
            session.append(new ShiftEvent.Say(second(session), text, Optional.empty(), Optional.empty()));
            return;
        }
        String order = OPENING.matcher(text).replaceFirst("").replaceFirst("[.!]$", "");
        Optional<OperatorAction> action = OperatorAction.tryParse(order)
                .filter(it -> it.verb() != ActionType.RUN
                        || it.target().matches("(?is)(create|update|delete|insert|alter|drop)\\b.*"));
        int second = second(session);
        session.append(
                action.isPresent()
                        ? new ShiftEvent.Action(second, action.get())
                        : understood(state.drill(), second, text));
    }

    private ShiftEvent.Say understood(Drill drill, int second, String text) {
        List<IncidentSignal> signals = drill.signals();
        Optional<IncidentSignal> exact = signals.stream()
                .filter(signal -> signal.asks().stream().anyMatch(text::equalsIgnoreCase))
                .findFirst();
        if (exact.isPresent()) {
            return new ShiftEvent.Say(second, text, exact.map(IncidentSignal::id), Optional.empty());
        }
        Map<Integer, InterviewerNotes.Question> known = new TreeMap<>();
        for (IncidentSignal signal : signals) {
            known.put(
                    known.size(),
                    new InterviewerNotes.Question(
                            signal.asks().getFirst(),
                            signal.says(),
                            signal.asks().subList(1, signal.asks().size())));
        }
        if (!text.contains("?")) {
            drill.remedies()
                    .forEach(remedy -> known.put(
                            known.size(),
                            new InterviewerNotes.Question(
                                    "I'd " + remedy.action().words() + ".", "", List.of())));
        }
        var meant = app.understanding().match(text, known);
        if (meant.sure() && meant.questions().getFirst() < signals.size()) {
            String signal = signals.get(meant.questions().getFirst()).id();
            return new ShiftEvent.Say(second, text, Optional.of(signal), Optional.empty());
        }
        String maybe = meant.questions().stream()
                .map(number ->
                        Objects.requireNonNull(known.get(number)).question().replace('\n', ' '))
                .collect(Collectors.joining("\n"));
        return new ShiftEvent.Say(second, text, Optional.empty(), Optional.of(maybe));
    }

    @Override
    public void showRoom(Context request, UserContext user, Session<ShiftEvent, DrillConversation> session) {
        app.understanding().prepare();
        var view = new DrillConversationView(session.state(), session.address(), OperatorActionMenu.usual());
        app.show(request, "exercises/incident/talk", session.state().drill().name(), Section.PRACTICE, view);
    }

    @Override
    public void showDebrief(
            Context request,
            UserContext user,
            Session<ShiftEvent, DrillConversation> session,
            Optional<String> onward) {
        Drill drill = session.state().drill();
        ExerciseId id = DrillType.id(drill);
        Optional<FeedbackLink> words = new IncidentAttemptLog(user.journal(), app.clock())
                .find(session.id().text())
                .flatMap(attempt -> ShiftSubjects.of(app, user, drill, attempt))
                .map(subject -> subject.view(user.journal()));
        Optional<DebriefParts> parts =
                app.panels().debrief(app, user, session.state().mockRound());
        var view = new DrillConversationDebrief(
                session.state(),
                session.score(),
                ExerciseRegistry.address(id),
                onward,
                parts.map(DebriefParts::next).orElseGet(() -> user.next(id)),
                words,
                parts);
        app.show(request, "exercises/incident/talked", "Debrief: " + drill.name(), Section.MOCK, view);
    }
}
