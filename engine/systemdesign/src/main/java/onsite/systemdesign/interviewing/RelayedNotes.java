package onsite.systemdesign.interviewing;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.debrief.Quotes;
import onsite.exercise.KebabCaseEnum;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.drawing.DrawingAnnotations;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.DrawnArrows;
import onsite.systemdesign.routes.Evidence;
import onsite.systemdesign.routes.RouteNotes;
import onsite.systemdesign.routes.RouteStep;
import onsite.systemdesign.session.DesignDiscussion;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// Checks what a model passes on from the candidate's words. A setting needs a quote. A route needs a quote or an arrow
/// for each step, and is dropped as a whole, because a route with a gap would fail for no fault of theirs.
public final class RelayedNotes {
    private static final int ITEMS_MAX = 40;
    private static final int VALUE_CHARACTERS_MAX = 100;

    private final DesignSession now;
    private final List<String> boxes;
    private final DrawnArrows arrows;
    private final List<String> words;
    private final List<DesignEvent> events = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();

    /// @param input an object in the [#format]
    public RelayedNotes(DesignSession now, JsonNode input) {
        this.now = now;
        boxes = DiagramShapeExtractor.names(now.drawing());
        arrows = DrawnArrows.of(now.drawing());
        Stream<String> written = Stream.of(
                now.written(DesignDiscussion.API),
                now.written(DesignDiscussion.DATA),
                new DrawingAnnotations(now.drawing()).all());
        words = Stream.concat(now.discussion().messages().stream().map(DesignDiscussion.Message::text), written)
                .toList();
        readRoutes(input);
        input.path("settings").valueStream().limit(ITEMS_MAX).forEach(this::readSetting);
    }

    /// The fields of the input, for the model.
    public static String format(DesignSession now) {
        return """
            "settings":[{"name","from":BOX,"to":BOX,"value","quote"}], where name is machines, headroom (times its \
            peak) or source (of a replica), without from; on-failure (fail, skip or fallback BOX); timeout (ms); \
            percent (of requests); period (seconds); or before-reply, retries, key (idempotent) or batched (true or \
            false). Only if the arrows mislead: "routes":{%s:[{"from":"Clients" or BOX,"to":BOX,"reads":true,\
            "writes":true,"onMiss":true,"given":true if no request writes it,"quote"}]} with all its calls in order, \
            and "kinds":{BOX:"client|service|worker|cache|queue|database|replica|other"}. A quote is their exact \
            words. Never improve their design. Earlier input is kept.""".formatted(requests(now).map(id -> '"' + id + '"').collect(Collectors.joining(" or ")));
    }

    private static Stream<String> requests(DesignSession now) {
        return Stream.concat(
                now.interview().requests().stream().map(RequestType::id), Stream.of(RouteNotes.BACKGROUND));
    }

    /// They store what passed the check.
    public List<DesignEvent> events() {
        return List.copyOf(events);
    }

    /// One sentence for each thing that didn't.
    public List<String> dropped() {
        return List.copyOf(dropped);
    }

    private void readRoutes(JsonNode input) {
        Map<String, String> kinds = new HashMap<>();
        for (var kind : input.path("kinds").properties()) {
            box(kind.getKey()).ifPresent(box -> kinds.put(box, kind.getValue().asText("")));
        }
        kinds.values().removeIf(kind -> kind.length() > VALUE_CHARACTERS_MAX);
        Map<String, List<RouteNotes.Step>> routes = new HashMap<>();
        for (var route : input.path("routes").properties()) {
            List<RouteNotes.Step> steps = route.getValue()
                    .valueStream()
                    .limit(ITEMS_MAX)
                    .flatMap(step -> step(step).stream())
                    .toList();
            if (requests(now).noneMatch(route.getKey()::equals)) {
                dropped.add("There's no request called " + route.getKey() + ".");
            } else if (steps.isEmpty() || steps.size() < route.getValue().size()) {
                dropped.add("The route of " + route.getKey()
                        + " needs two boxes, and an arrow or their words, for each step.");
            } else {
                routes.put(route.getKey(), steps);
            }
        }
        if (!kinds.isEmpty() || !routes.isEmpty()) {
            events.add(new DesignEvent.Relay(new RouteNotes(kinds, routes, Map.of())));
        }
    }

    private Optional<RouteNotes.Step> step(JsonNode step) {
        Optional<String> from = box(step.path("from").asText(""));
        Optional<String> to = box(step.path("to").asText(""));
        if (from.isEmpty() || to.isEmpty() || from.equals(to)) {
            return Optional.empty();
        }
        String quote = quote(step).orElse("");
        // The board connects the clients to its first box by itself, so their arrows say little.
        boolean isDrawn = from.get().equals(RouteStep.CLIENTS) || arrows.connects(from.get(), to.get());
        if (quote.isEmpty() && !isDrawn) {
            return Optional.empty();
        }
        return Optional.of(new RouteNotes.Step(
                from.get(),
                to.get(),
                step.path("reads").asBoolean(),
                step.path("writes").asBoolean(),
                step.path("given").asBoolean(),
                step.path("onMiss").asBoolean(),
                quote,
                Map.of()));
    }

    private void readSetting(JsonNode setting) {
        String name =
                setting.path("name").asText("") + " of " + setting.path("to").asText("");
        String value = setting.path("value").asText("");
        Optional<Decision.Subject> subject = subject(setting);
        Optional<String> quote = quote(setting);
        if (subject.isEmpty()) {
            dropped.add("The setting " + name + " needs a known name, and boxes of their drawing.");
        } else if (quote.isEmpty()) {
            dropped.add("The quote for " + name + " isn't in their words.");
        } else if (now.design().isEntered(subject.get())) {
            dropped.add("They've set " + name + " on the page, and can change it there.");
        } else {
            Optional.of(value)
                    .filter(it -> it.length() <= VALUE_CHARACTERS_MAX)
                    .flatMap(it -> Decision.checked(
                            subject.get(), it, new Evidence(Evidence.Source.NOTED, quote.get()), boxes))
                    .ifPresentOrElse(
                            decision -> events.add(new DesignEvent.Settle(decision)),
                            () -> dropped.add("The value of " + name + " doesn't fit it, or isn't in its quote."));
        }
    }

    private Optional<Decision.Subject> subject(JsonNode setting) {
        Optional<Decision.Name> name =
                KebabCaseEnum.of(Decision.Name.class, setting.path("name").asText(""));
        Optional<String> part = box(setting.path("to").asText("")).filter(boxes::contains);
        if (name.isEmpty() || part.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> caller = switch (name.get()) {
            case KIND -> Optional.empty();
            case MACHINES, HEADROOM, SOURCE -> Optional.of("");
            case BEFORE_REPLY, ON_FAILURE, TIMEOUT, RETRIES, KEY, BATCHED, PERCENT, PERIOD ->
                box(setting.path("from").asText(""));
        };
        return caller.map(it -> new Decision.Subject(name.get(), "", it, part.get()));
    }

    private Optional<String> quote(JsonNode note) {
        return Optional.of(note.path("quote").asText("").strip()).filter(quote -> Quotes.isEvidence(quote, words));
    }

    /// The board's own spelling of a name.
    private Optional<String> box(String name) {
        List<String> all =
                Stream.concat(boxes.stream(), Stream.of(RouteStep.CLIENTS)).toList();
        return all.contains(name)
                ? Optional.of(name)
                : all.stream().filter(name.strip()::equalsIgnoreCase).findFirst();
    }
}
