package onsite.rubrics;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.debrief.Quotes;

/// A request that asks a model how each request travels through a design, and the check of its reply.
///
/// @param requests what each type of request does, by id
/// @param given the data that no request has to write
/// @param boxes the names on the board, without [#CLIENTS]
/// @param transcribed the candidate's messages that came from speech recognition
public record RouteRequest(
        String problem,
        Map<String, String> requests,
        List<String> given,
        List<String> boxes,
        List<Arrow> arrows,
        List<Exchange> conversation,
        Set<String> transcribed) {
    public static final String CLIENTS = "Clients";

    private static final int STEPS_MAX = 40;
    private static final int VALUE_CHARACTERS_MAX = 100;

    /// @param label may be empty
    public record Arrow(String from, String to, String label) {
        boolean connects(String one, String other) {
            return (from.equals(one) && to.equals(other)) || (from.equals(other) && to.equals(one));
        }
    }

    public RouteRequest {
        requests = Collections.unmodifiableMap(new TreeMap<>(requests));
        given = List.copyOf(given);
        boxes = List.copyOf(boxes);
        arrows = List.copyOf(arrows);
        conversation = List.copyOf(conversation);
    }

    /// The instructions without a round, for an app that keeps the conversation itself.
    public static String rules() {
        String prompt = Resources.text("routes.md");
        return prompt.substring(0, prompt.lastIndexOf("```json")).strip().replace("\n\n", "\n");
    }

    public String text() {
        ObjectNode round = Resources.JSON.valueToTree(this);
        round.remove("transcribed");
        round.set("conversation", Exchange.toJson(conversation, transcribed));
        return Resources.prompt("routes.md", Map.of("round", round.toPrettyString()));
    }

    /// Drops unknown boxes, steps with neither a quote nor an arrow, and settings without a quote.
    ///
    /// @return empty if the reply has no routes
    public Optional<RouteNotes> check(String reply) {
        return JsonReplies.objectWith(reply, "routes")
                .filter(notes -> notes.path("routes").isObject())
                .map(this::notes);
    }

    private RouteNotes notes(JsonNode reply) {
        Map<String, String> kinds = new HashMap<>();
        for (var kind : reply.path("kinds").properties()) {
            box(kind.getKey()).ifPresent(box -> kinds.put(box, kind.getValue().asText("")));
        }
        Map<String, List<RouteNotes.Step>> routes = new HashMap<>();
        for (var route : reply.path("routes").properties()) {
            if (requests.containsKey(route.getKey()) || route.getKey().equals(RouteNotes.BACKGROUND)) {
                routes.put(
                        route.getKey(),
                        route.getValue()
                                .valueStream()
                                .limit(STEPS_MAX)
                                .flatMap(step -> step(step).stream())
                                .toList());
            }
        }
        Map<String, RouteNotes.Quoted> machines = new HashMap<>();
        for (var count : reply.path("machines").properties()) {
            box(count.getKey()).ifPresent(box -> quoted(count.getValue()).ifPresent(value -> machines.put(box, value)));
        }
        return new RouteNotes(kinds, routes, machines);
    }

    private Optional<RouteNotes.Step> step(JsonNode step) {
        Optional<String> from = box(step.path("from").asText(""));
        Optional<String> to = box(step.path("to").asText(""));
        if (from.isEmpty() || to.isEmpty() || from.equals(to)) {
            return Optional.empty();
        }
        String quote = quote(step).orElse("");
        // The board connects the clients to its first box by itself, so their arrows say little.
        boolean isDrawn =
                from.get().equals(CLIENTS) || arrows.stream().anyMatch(arrow -> arrow.connects(from.get(), to.get()));
        if (quote.isEmpty() && !isDrawn) {
            return Optional.empty();
        }
        Map<String, RouteNotes.Quoted> settings = new HashMap<>();
        for (var each : step.properties()) {
            quoted(each.getValue()).ifPresent(value -> settings.put(each.getKey(), value));
        }
        return Optional.of(new RouteNotes.Step(
                from.get(),
                to.get(),
                !step.path("reads").isEmpty(),
                !step.path("writes").isEmpty(),
                step.path("given").asBoolean(),
                step.path("onMiss").asBoolean(),
                quote,
                settings));
    }

    private Optional<RouteNotes.Quoted> quoted(JsonNode setting) {
        String value = setting.path("value").asText("").strip();
        if (value.isEmpty() || value.length() > VALUE_CHARACTERS_MAX) {
            return Optional.empty();
        }
        return quote(setting).map(quote -> new RouteNotes.Quoted(value, quote));
    }

    private Optional<String> quote(JsonNode note) {
        List<String> words = conversation.stream().map(Exchange::candidate).toList();
        return Optional.of(note.path("quote").asText("").strip()).filter(quote -> Quotes.isEvidence(quote, words));
    }

    /// The board's own spelling of a name.
    private Optional<String> box(String name) {
        List<String> all = Stream.concat(boxes.stream(), Stream.of(CLIENTS)).toList();
        return all.contains(name)
                ? Optional.of(name)
                : all.stream().filter(name.strip()::equalsIgnoreCase).findFirst();
    }
}
