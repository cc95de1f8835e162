package onsite.app.platform.store.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.LinkedKind;
import onsite.exercise.ExerciseId;
import onsite.interviewer.Move;

/// Removes the copies of erased text from other entries. Those of a pasted question or a résumé line are in the
/// interviewer's lines, its debrief and the coach's replies. Names also appear in the titles of stories and of a
/// day's steps. The candidate's own words and grades stay.
///
/// It goes by where a copy is, not by its words. So it also finds a model's paraphrases, and works on an older export
/// after the words are gone.
public final class ErasureRedactor {

    private static final String ERASED = "[erased]";
    private static final String DESIGN = "design";

    /// The kinds that it reads or changes.
    static final List<LinkedKind> KINDS = List.of(
            LinkedKind.SESSION,
            LinkedKind.LINES,
            LinkedKind.DEBRIEF,
            LinkedKind.COACH,
            LinkedKind.STORY,
            LinkedKind.DAY);

    /// The kinds whose titles a marker can list.
    static final List<LinkedKind> TITLED = List.of(LinkedKind.STORY, LinkedKind.DAY);

    /// The kind of exercise that each type of pasted question becomes.
    private static final Map<Erasable.Type, String> EXERCISE_KINDS = Map.of(
            Erasable.Type.QUESTION,
            ExerciseId.QUESTION,
            Erasable.Type.PROBLEM,
            ExerciseId.PROBLEM,
            Erasable.Type.DESIGN,
            DESIGN);

    private static final String ROUND = "round/";
    private static final String REHEARSAL = "rehearsal/";

    /// When each was erased, by the id of its exercise.
    private final Map<String, Long> erased = new HashMap<>();

    /// The exercises of each round that asked one, by the round's id.
    private final Map<String, List<String>> rounds = new HashMap<>();

    private final ErasureFilter filter;

    /// Both together have the markers, and the events of the rounds.
    public ErasureRedactor(Collection<EntryRow> some, Collection<EntryRow> others) {
        List<EntryRow> rows = Stream.concat(some.stream(), others.stream()).toList();
        filter = ErasureFilter.of(rows);
        EXERCISE_KINDS.forEach((type, kind) -> {
            String prefix = Erasure.id(type.kind(), "");
            for (EntryRow row : rows) {
                if (ErasureFilter.isMarker(row) && row.id().startsWith(prefix + ExerciseId.PASTED_PREFIX)) {
                    erased.merge(kind + ":" + row.id().substring(prefix.length()), row.at(), Math::max);
                }
            }
        });
        if (!erased.isEmpty()) {
            rows.stream().filter(row -> is(row, LinkedKind.SESSION)).forEach(this::addRound);
        }
    }

    private void addRound(EntryRow event) {
        List<String> exercises = event.json()
                .at("/body/items")
                .valueStream()
                .map(item -> item.path("exercise").asText())
                .toList();
        if (exercises.stream().anyMatch(erased::containsKey)) {
            rounds.put(event.id(), exercises);
        }
    }

    public List<EntryRow> redact(List<EntryRow> rows) {
        return rows.stream().flatMap(row -> redact(row).stream()).toList();
    }

    /// Empty if the whole row has to go.
    public Optional<EntryRow> redact(EntryRow row) {
        boolean mayHaveTitle = filter.listsRows() && TITLED.stream().anyMatch(kind -> is(row, kind));
        if (!mayHaveTitle && (erased.isEmpty() || KINDS.stream().noneMatch(kind -> is(row, kind)))) {
            return Optional.of(row);
        }
        JsonNode body = row.json();
        JsonNode before = body.deepCopy();
        if (mayHaveTitle) {
            redactTitles(row, body);
        }
        if (is(row, LinkedKind.SESSION)) {
            redactEvent(row.id(), body.path("body"));
        } else if (is(row, LinkedKind.LINES)) {
            redactLines(row.id(), body.path("lines"));
        } else if (is(row, LinkedKind.DEBRIEF) || is(row, LinkedKind.COACH)) {
            if (mayRepeat(row)) {
                SpeechEraser.removeText(body);
            }
        } else if (is(row, LinkedKind.DAY)) {
            body.path("steps").forEach(this::redactStep);
        } else if (is(row, LinkedKind.STORY)) {
            redactResumeLine(body);
        }
        return Optional.of(body.equals(before) ? row : new EntryRow(row.kind(), row.id(), body.toString(), row.at()));
    }

    /// The objects in an entry that have a title, by their JSON pointers.
    static Map<String, JsonNode> titled(JsonNode body) {
        Map<String, JsonNode> titled = new HashMap<>();
        titled.put("", body);
        for (int i = 0; i < body.path("steps").size(); i++) {
            titled.put("/steps/" + i, body.path("steps").path(i));
        }

        titled.values().removeIf(parent -> !parent.has("title"));
        return titled;
    }

    private void redactTitles(EntryRow row, JsonNode body) {
        titled(body).forEach((pointer, parent) -> {
            if (filter.coversTitle(row, pointer)) {
                replace(parent, "title", is(row, LinkedKind.DAY) ? ERASED : Erasable.ERASED_QUESTION);
            }
        });
    }

    /// Finds the line in a story's title even if it was edited there.
    private void redactResumeLine(JsonNode story) {
        if (story.path("title").asText().startsWith(Erasable.RESUME_PREFIX)
                && story.path("answers")
                        .valueStream()
                        .anyMatch(slug -> erased.containsKey(ExerciseId.QUESTION + ":" + slug.asText()))) {
            replace(story, "title", Erasable.ERASED_QUESTION);
        }
    }

    /// Prepared probes are general, but a model's words and the answers may repeat the question.
    private void redactEvent(String round, JsonNode event) {
        JsonNode reply = event.path("reply");
        boolean mayQuote = !reply.path("model").asText().isEmpty()
                || reply.at("/spoken/move").asText().equals(Move.ANSWER.id());
        if (mayQuote && isErased(exercises(round), event.path("item").asInt(-1))) {
            replace(reply.path("spoken"), "words", ERASED);
        }
    }

    /// @param conversation such as `round/ID/0`
    private void redactLines(String conversation, JsonNode lines) {
        String[] parts = conversation.split("/", -1);
        if (conversation.matches(ROUND + "[^/]+/\\d{1,3}")
                && isErased(exercises(parts[1]), Integer.parseInt(parts[2]))) {
            lines.valueStream()
                    .filter(said -> said.path("id").asText().equals("opening"))
                    .forEach(said -> replace(said.path("line"), "words", ERASED));
        }
    }

    /// Whether a debrief or a conversation is about an exercise that was erased afterward.
    private boolean mayRepeat(EntryRow row) {
        String subject = row.id();
        List<String> exercises = List.of();
        if (subject.startsWith(REHEARSAL)) {
            exercises = List.of(subject.substring(REHEARSAL.length()).replaceFirst(":\\d+$", ""));
        } else if (subject.startsWith(ROUND)) {
            exercises = exercises(subject.substring(ROUND.length()));
        }
        return exercises.stream().anyMatch(id -> row.at() <= erased.getOrDefault(id, -1L));
    }

    private void redactStep(JsonNode step) {
        if (step.path("exercises").valueStream().anyMatch(id -> erased.containsKey(id.asText()))) {
            replace(step, "title", Erasable.ERASED_QUESTION);
        }
    }

    private List<String> exercises(String round) {
        return rounds.getOrDefault(round, List.of());
    }

    private boolean isErased(List<String> exercises, int index) {
        return index >= 0 && index < exercises.size() && erased.containsKey(exercises.get(index));
    }

    /// A field that's empty or missing stays so.
    private static void replace(JsonNode parent, String field, String text) {
        if (parent instanceof ObjectNode object && !object.path(field).asText().isEmpty()) {
            object.put(field, text);
        }
    }

    private static boolean is(EntryRow row, LinkedKind kind) {
        return row.kind().equals(kind.word());
    }
}
