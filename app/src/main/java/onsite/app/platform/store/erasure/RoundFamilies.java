package onsite.app.platform.store.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.LinkedKind;

/// Groups the sessions that make no sense without each other: a loop with its rounds and links, and a round with its
/// retries and the timed sessions that it opened. The id of the first of them stands for all.
final class RoundFamilies {
    static final List<LinkedKind> KINDS = List.of(
            LinkedKind.SESSION,
            LinkedKind.DESIGN_INTERVIEW,
            LinkedKind.CODE_REVIEW,
            LinkedKind.PULL_REQUEST,
            LinkedKind.RETIRED,
            LinkedKind.ASSISTED,
            LinkedKind.SHIFT);

    private final Map<String, List<EntryRow>> events;
    private final Map<String, String> parents = new HashMap<>();
    private final Map<String, Set<String>> submissions = new HashMap<>();
    private final Map<String, List<String>> families;

    /// @param rows of the [#KINDS], oldest first
    RoundFamilies(List<EntryRow> rows) {
        events = rows.stream().collect(Collectors.groupingBy(EntryRow::id, LinkedHashMap::new, Collectors.toList()));
        for (EntryRow row : rows) {
            JsonNode event = row.json();
            Stream.of("/body/loop", "/body/of", "/round")
                    .map(pointer -> event.at(pointer).asText())
                    .filter(events::containsKey)
                    .forEach(parent -> parents.put(row.id(), parent));
            if (event.at("/body/submission").isTextual()) {
                submissions
                        .computeIfAbsent(row.id(), _ -> new HashSet<>())
                        .add(event.at("/body/submission").asText());
            }
        }
        families = events.keySet().stream().collect(Collectors.groupingBy(this::first));
    }

    /// The id that stands for a session's family. An edited export may have a cycle, so the search is bounded.
    String first(String id) {
        String first = id;
        for (int i = 0; i < parents.size() && parents.containsKey(first); i++) {
            first = parents.getOrDefault(first, first);
        }
        return first;
    }

    Stream<Erasable> all() {
        return families.keySet().stream().map(id -> {
            List<EntryRow> own = events.getOrDefault(id, List.of());
            Instant at = Instant.ofEpochMilli(own.getLast().at());
            return new Erasable(Erasable.Type.ROUND, id, name(own.getFirst()), false, at);
        });
    }

    private static String name(EntryRow start) {
        JsonNode event = start.json();
        if (start.kind().equals(LinkedKind.RETIRED.word())) {
            return event.path("title").asText();
        }
        if (!start.kind().equals(LinkedKind.SESSION.word())) {
            return Stream.of("design", "slug", "exercise")
                    .map(field -> event.path(field).asText())
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .map(exercise -> start.kind().replace('-', ' ') + ": " + exercise.replaceFirst(".*:", ""))
                    .orElse(start.kind());
        }
        return event.path("kind").asText().equals("InterviewLoopPlan")
                ? (event.at("/body/company").asText("") + " loop, with all its rounds").strip()
                : event.at("/body/name").asText("round");
    }

    /// The ids of a family's sessions and of their submissions.
    Stream<String> ids(String first) {
        return families.getOrDefault(first, List.of()).stream()
                .flatMap(id -> Stream.concat(Stream.of(id), submissions.getOrDefault(id, Set.of()).stream()));
    }

    Set<String> submissions() {
        return submissions.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /// The families in which a session began with such an event.
    Stream<String> startingWith(Predicate<JsonNode> start) {
        return events.values().stream()
                .map(List::getFirst)
                .filter(row -> start.test(row.json()))
                .map(row -> first(row.id()))
                .distinct();
    }
}
