package onsite.app.incident;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.context.AppContext;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.rounds.ResultGuessView;
import onsite.app.rounds.RoundItem;
import onsite.app.web.FormParams;
import onsite.app.web.PageLayout;
import onsite.app.web.Routes;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.interview.Grade;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.Signal;
import onsite.incident.shift.DrillConversation;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.ShiftEvent;

/// Routes for a drill held as a conversation, which counts as a mock round.
final class DrillConversationRoutes implements Routes {

    private static final String PATH = DrillPages.ATTEMPT + "/talk/";
    private static final int CHARACTERS_MAX = 2_000;
    private static final Pattern OPENING = Pattern.compile(
            "(?i)^(?:(?:ok|okay|first|then|now|so),? )*(?:i['’]d|i['’]ll|i would|i will|let['’]s|we should|i|we) ");

    private final Function<Context, DrillService> desks;

    private record Held(DrillService desk, Drill drill, IncidentAttemptLog.Attempt attempt) {

        DrillConversation talk() {
            return new DrillConversation(drill, attempt.entries());
        }

        String round() {
            return attempt.entries().getFirst().get("round");
        }

        Held add(ShiftEvent.Type type, Map<String, String> fields) {
            int second =
                    Math.clamp(Duration.between(attempt.at(), desk.app().now()).toSeconds(), 0, 999_999);
            return new Held(desk, drill, desk.logbook().add(attempt, new ShiftEvent(type, second, fields)));
        }
    }

    DrillConversationRoutes(Function<Context, DrillService> desks) {
        this.desks = desks;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        post(
                routes,
                "say",
                talk -> !talk.isOver() && (!talk.hasNamedCause() || talk.hasQuestionsLeft()),
                DrillConversationRoutes::say);
        Predicate<DrillConversation> open = talk -> !talk.isOver() && !talk.hasNamedCause();
        post(
                routes,
                "do",
                open,
                (held, context) -> held.add(
                        ShiftEvent.Type.ACTION,
                        Map.of("text", ShiftRoutes.action(context).words())));
        post(
                routes,
                "cause",
                open,
                (held, context) -> held.add(
                        ShiftEvent.Type.CAUSE,
                        DrillService.cause(held.drill(), field -> FormParams.field(context, field))));
        post(routes, "end", talk -> !talk.isOver(), (held, _) -> end(held));
        post(
                routes,
                "guess",
                talk -> talk.isOver() && talk.last(ShiftEvent.Type.GUESS).isEmpty(),
                DrillConversationRoutes::guess);
    }

    private void post(
            RoutesConfig routes, String name, Predicate<DrillConversation> allowed, BiConsumer<Held, Context> action) {
        routes.post(PATH + name, context -> {
            DrillService desk = desks.apply(context);
            Drill drill = desk.drill(context.pathParam("slug"));
            var held = new Held(desk, drill, desk.attempt(drill, context.pathParam("id")));
            if (held.attempt().isTalk() && allowed.test(held.talk())) {
                action.accept(held, context);
            }
            context.redirect(held.attempt().address(), HttpStatus.SEE_OTHER);
        });
    }

    /// Handles a chat message. Only an exact command runs an action; for a near match, the interviewer asks for
    /// confirmation.
    private static void say(Held held, Context context) {
        String text = FormParams.text(context, "text", CHARACTERS_MAX);
        if (held.talk().hasNamedCause()) {
            held.add(ShiftEvent.Type.SAY, Map.of("text", text));
            return;
        }
        String order = OPENING.matcher(text).replaceFirst("").replaceFirst("[.!]$", "");
        Optional<OperatorAction> action = new ShiftEvent(ShiftEvent.Type.ACTION, 0, Map.of("text", order))
                .action()
                .filter(it -> it.verb() != ActionType.RUN
                        || it.target().matches("(?is)(create|update|delete|insert|alter|drop)\\b.*"));
        if (action.isPresent()) {
            held.add(ShiftEvent.Type.ACTION, Map.of("text", action.get().words()));
        } else {
            held.add(ShiftEvent.Type.SAY, understood(held, text));
        }
    }

    private static Map<String, String> understood(Held held, String text) {
        List<Signal> signals = held.drill().signals();
        Optional<Signal> exact = signals.stream()
                .filter(signal -> signal.asks().stream().anyMatch(text::equalsIgnoreCase))
                .findFirst();
        if (exact.isPresent()) {
            return Map.of("text", text, "signal", exact.get().id());
        }
        Map<Integer, InterviewerNotes.Question> known = new TreeMap<>();
        for (Signal signal : signals) {
            known.put(
                    known.size(),
                    new InterviewerNotes.Question(
                            signal.asks().getFirst(),
                            signal.says(),
                            signal.asks().subList(1, signal.asks().size())));
        }
        if (!text.contains("?")) {
            held.drill()
                    .remedies()
                    .forEach(remedy -> known.put(
                            known.size(),
                            new InterviewerNotes.Question(
                                    "I'd " + remedy.action().words() + ".", "", List.of())));
        }
        var meant = held.desk().app().understanding().match(text, known);
        if (meant.sure() && meant.questions().getFirst() < signals.size()) {
            return Map.of(
                    "text",
                    text,
                    "signal",
                    signals.get(meant.questions().getFirst()).id());
        }
        return Map.of(
                "text",
                text,
                "maybe",
                meant.questions().stream()
                        .map(number -> Objects.requireNonNull(known.get(number))
                                .question()
                                .replace('\n', ' '))
                        .collect(Collectors.joining("\n")));
    }

    private static void end(Held before) {
        before.desk().user().journal().inTransaction(() -> {
            Held held = before.add(ShiftEvent.Type.END, Map.of("why", ShiftEvent.Ending.STOPPED.id()));
            var marks = new DrillConversationDebrief(held.talk(), "", Optional.empty(), Optional.empty());
            held.desk()
                    .rooms()
                    .leave(
                            held.round(),
                            held.attempt().address(),
                            new RoundItem.Result(marks.points(), marks.vote(), marks.headline()));
            if (held.talk().counts()) {
                DrillRating standing = held.talk().standing();
                held.desk()
                        .logbook()
                        .rate(
                                held.attempt(),
                                DrillType.id(held.drill()),
                                standing.level(),
                                standing.reason(),
                                Math.min(
                                        held.attempt().entries().getLast().second(),
                                        120 * held.drill().minutes()));
            }
        });
    }

    private static void guess(Held held, Context context) {
        Grade guess = Grade.of(FormParams.field(context, "guess"))
                .orElseThrow(() -> OnCallActions.refusal("Choose one of the four grades."));
        held.add(ShiftEvent.Type.GUESS, Map.of("guess", guess.id()));
        held.desk().rooms().guessed(held.round(), guess);
    }

    void show(Context context, DrillService desk, Drill drill, IncidentAttemptLog.Attempt attempt) {
        var held = new Held(desk, drill, attempt);
        DrillConversation talk = held.talk();
        AppContext app = desk.app();
        String title = "Debrief: " + drill.name();
        if (!talk.isOver()) {
            app.show(
                    context,
                    "incident/talk",
                    drill.name(),
                    PageLayout.Section.PRACTICE,
                    new DrillConversationView(talk, attempt.address(), ActionMenu.usual()));
        } else if (talk.last(ShiftEvent.Type.GUESS).isEmpty()) {
            app.show(
                    context,
                    "rounds/guess",
                    title,
                    PageLayout.Section.MOCK,
                    ResultGuessView.hiring(DrillConversationDebrief.subject(drill), attempt.address() + "/talk/guess"));
        } else {
            var view = new DrillConversationDebrief(
                    talk,
                    ExerciseRegistry.address(DrillType.id(drill)),
                    desk.rooms().onward(held.round()),
                    desk.user().next(DrillType.id(drill)));
            app.show(context, "incident/talked", title, PageLayout.Section.MOCK, view);
        }
    }
}
