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
import onsite.app.desk.House;
import onsite.app.practice.Exercises;
import onsite.app.rounds.GuessView;
import onsite.app.rounds.RoundItem;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Routes;
import onsite.exercise.Interview;
import onsite.exercise.interview.Grade;
import onsite.incident.drill.Action;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Signal;
import onsite.incident.drill.Verb;
import onsite.incident.shift.Conversation;
import onsite.incident.shift.Entry;
import onsite.incident.shift.Standing;

/// Routes for a drill held as a conversation, which counts as a mock round.
final class TalkRoutes implements Routes {

    private static final String PATH = DrillPages.ATTEMPT + "/talk/";
    private static final int CHARACTERS_MAX = 2_000;
    private static final Pattern OPENING = Pattern.compile(
            "(?i)^(?:(?:ok|okay|first|then|now|so),? )*(?:i['’]d|i['’]ll|i would|i will|let['’]s|we should|i|we) ");

    private final Function<Context, Desk> desks;

    private record Held(Desk desk, Drill drill, Logbook.Attempt attempt) {

        Conversation talk() {
            return new Conversation(drill, attempt.entries());
        }

        String round() {
            return attempt.entries().getFirst().get("round");
        }

        Held add(Entry.Type type, Map<String, String> fields) {
            int second = Math.clamp(
                    Duration.between(attempt.at(), desk.house().now()).toSeconds(), 0, 999_999);
            return new Held(desk, drill, desk.logbook().add(attempt, new Entry(type, second, fields)));
        }
    }

    TalkRoutes(Function<Context, Desk> desks) {
        this.desks = desks;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        post(
                routes,
                "say",
                talk -> !talk.isOver() && (!talk.hasNamedCause() || talk.hasQuestionsLeft()),
                TalkRoutes::say);
        Predicate<Conversation> open = talk -> !talk.isOver() && !talk.hasNamedCause();
        post(
                routes,
                "do",
                open,
                (held, context) -> held.add(
                        Entry.Type.ACTION,
                        Map.of("text", ShiftRoutes.action(context).words())));
        post(
                routes,
                "cause",
                open,
                (held, context) ->
                        held.add(Entry.Type.CAUSE, Desk.cause(held.drill(), field -> Forms.field(context, field))));
        post(routes, "end", talk -> !talk.isOver(), (held, _) -> end(held));
        post(
                routes,
                "guess",
                talk -> talk.isOver() && talk.last(Entry.Type.GUESS).isEmpty(),
                TalkRoutes::guess);
    }

    private void post(
            RoutesConfig routes, String name, Predicate<Conversation> allowed, BiConsumer<Held, Context> action) {
        routes.post(PATH + name, context -> {
            Desk desk = desks.apply(context);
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
        String text = Forms.text(context, "text", CHARACTERS_MAX);
        if (held.talk().hasNamedCause()) {
            held.add(Entry.Type.SAY, Map.of("text", text));
            return;
        }
        String order = OPENING.matcher(text).replaceFirst("").replaceFirst("[.!]$", "");
        Optional<Action> action = new Entry(Entry.Type.ACTION, 0, Map.of("text", order))
                .action()
                .filter(it -> it.verb() != Verb.RUN
                        || it.target().matches("(?is)(create|update|delete|insert|alter|drop)\\b.*"));
        if (action.isPresent()) {
            held.add(Entry.Type.ACTION, Map.of("text", action.get().words()));
        } else {
            held.add(Entry.Type.SAY, understood(held, text));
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
        Map<Integer, Interview.Question> known = new TreeMap<>();
        for (Signal signal : signals) {
            known.put(
                    known.size(),
                    new Interview.Question(
                            signal.asks().getFirst(),
                            signal.says(),
                            signal.asks().subList(1, signal.asks().size())));
        }
        if (!text.contains("?")) {
            held.drill()
                    .remedies()
                    .forEach(remedy -> known.put(
                            known.size(),
                            new Interview.Question("I'd " + remedy.action().words() + ".", "", List.of())));
        }
        var meant = held.desk().house().understanding().meant(text, known);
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
        before.desk().visit().journal().together(() -> {
            Held held = before.add(Entry.Type.END, Map.of("why", Entry.Ending.STOPPED.id()));
            var marks = new TalkDebrief(held.talk(), "", Optional.empty(), Optional.empty());
            held.desk()
                    .rooms()
                    .leave(
                            held.round(),
                            held.attempt().address(),
                            new RoundItem.Result(marks.points(), marks.vote(), marks.headline()));
            if (held.talk().counts()) {
                Standing standing = held.talk().standing();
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
        Grade guess = Grade.of(Forms.field(context, "guess"))
                .orElseThrow(() -> OnCall.refusal("Choose one of the four grades."));
        held.add(Entry.Type.GUESS, Map.of("guess", guess.id()));
        held.desk().rooms().guessed(held.round(), guess);
    }

    void show(Context context, Desk desk, Drill drill, Logbook.Attempt attempt) {
        var held = new Held(desk, drill, attempt);
        Conversation talk = held.talk();
        House house = desk.house();
        String title = "Debrief: " + drill.name();
        if (!talk.isOver()) {
            house.show(
                    context,
                    "incident/talk",
                    drill.name(),
                    Chrome.Section.PRACTICE,
                    new TalkView(talk, attempt.address(), Menu.usual()));
        } else if (talk.last(Entry.Type.GUESS).isEmpty()) {
            house.show(
                    context,
                    "rounds/guess",
                    title,
                    Chrome.Section.MOCK,
                    GuessView.hiring(TalkDebrief.subject(drill), attempt.address() + "/talk/guess"));
        } else {
            var view = new TalkDebrief(
                    talk,
                    Exercises.address(DrillType.id(drill)),
                    desk.rooms().onward(held.round()),
                    desk.visit().next(DrillType.id(drill)));
            house.show(context, "incident/talked", title, Chrome.Section.MOCK, view);
        }
    }
}
