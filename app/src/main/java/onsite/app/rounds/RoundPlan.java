package onsite.app.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import onsite.app.store.SessionId;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// A round's configuration, stored as its first event.
///
/// @param loop that it belongs to; empty for a standalone round
/// @param number in its loop, 1-based
/// @param items the exercises, in order; empty if none could be drawn
/// @param foreseen the chance of passing, predicted from practice when it started, from 0 to 1; empty if unknown
/// @param shared whether a friend conducts it through a link
public record RoundPlan(
        Optional<SessionId> loop,
        int number,
        RoundType type,
        String name,
        int minutes,
        List<Item> items,
        OptionalDouble foreseen,
        boolean shared) {
    static final int NUMBER_MAX = 20;
    static final int MINUTES_MAX = 24 * 60;

    public record Item(RoundType type, ExerciseId exercise, int minutes) {}

    public RoundPlan {
        items = List.copyOf(items);
    }

    /// A round that Onsite conducts.
    public RoundPlan(
            Optional<SessionId> loop,
            int number,
            RoundType type,
            String name,
            int minutes,
            List<Item> items,
            OptionalDouble foreseen) {
        this(loop, number, type, name, minutes, items, foreseen, false);
    }

    public RoundPlan withFriend() {
        return new RoundPlan(loop, number, type, name, minutes, items, foreseen, true);
    }

    public static RoundPlan single(Slug problem, int minutes) {
        return single(RoundType.CODING, ExerciseId.problem(problem), minutes);
    }

    /// A round with one exercise that belongs to no loop.
    public static RoundPlan single(RoundType type, ExerciseId exercise, int minutes) {
        return new RoundPlan(
                Optional.empty(),
                1,
                type,
                type.label(),
                minutes,
                List.of(new Item(type, exercise, minutes)),
                OptionalDouble.empty());
    }

    public static RoundPlan of(SessionId loop, LoopRound round) {
        return new RoundPlan(
                Optional.of(loop),
                round.number(),
                round.round().type(),
                round.round().name(),
                round.round().minutes(),
                round.exercises().stream()
                        .map(e ->
                                new Item(e.type(), e.exercise(), (int) e.share().toMinutes()))
                        .toList(),
                OptionalDouble.empty());
    }

    /// Whether most of its time goes to questions that Onsite can't grade.
    public boolean isMostlyTalk() {
        int talk = items.stream()
                .filter(item -> item.exercise().is(ExerciseId.QUESTION))
                .mapToInt(Item::minutes)
                .sum();
        return 2 * talk > items.stream().mapToInt(Item::minutes).sum();
    }

    public RoundPlan foreseeing(OptionalDouble chance) {
        return new RoundPlan(loop, number, type, name, minutes, items, chance, shared);
    }

    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        loop.ifPresent(id -> json.put("loop", id.text()));
        json.put("number", number).put("type", type.id()).put("name", name).put("minutes", minutes);
        foreseen.ifPresent(chance -> json.put("foreseen", chance));
        if (shared) {
            json.put("shared", true);
        }
        ArrayNode list = json.putArray("items");
        for (Item item : items) {
            list.addObject()
                    .put("type", item.type().id())
                    .put("exercise", item.exercise().text())
                    .put("minutes", item.minutes());
        }
        return json;
    }

    /// Reads the id of an exercise. Older versions stored only the slug of a problem or question.
    static Optional<ExerciseId> exercise(RoundType type, String text) {
        try {
            return Optional.of(
                    text.contains(":") || type.takesProblems()
                            ? ExerciseId.of(text)
                            : ExerciseId.question(new Slug(text)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static OptionalDouble foreseen(JsonNode json) {
        double chance = json.asDouble(-1);
        return chance >= 0 && chance <= 1 ? OptionalDouble.of(chance) : OptionalDouble.empty();
    }

    /// The name of a stored round. Older versions spelled one differently.
    static String name(JsonNode round) {
        return round.path("name").asText().replace("Behavioural", "Behavioral");
    }

    /// @return empty if the event is corrupt
    public static Optional<RoundPlan> read(JsonNode json) {
        List<Item> items = new ArrayList<>();
        for (JsonNode item : json.path("items")) {
            RoundType.of(item.path("type").asText())
                    .ifPresent(type -> exercise(type, item.path("exercise").asText())
                            .ifPresent(id -> items.add(
                                    new Item(type, id, item.path("minutes").asInt()))));
        }
        int number = json.path("number").asInt(1);
        int minutes = json.path("minutes").asInt();
        if (number < 1 || number > NUMBER_MAX || minutes < 0 || minutes > MINUTES_MAX) {
            return Optional.empty();
        }
        return RoundType.of(json.path("type").asText())
                .map(type -> new RoundPlan(
                        SessionId.of(json.path("loop").asText()),
                        number,
                        type,
                        name(json),
                        minutes,
                        items,
                        foreseen(json.path("foreseen")),
                        json.path("shared").asBoolean()));
    }
}
