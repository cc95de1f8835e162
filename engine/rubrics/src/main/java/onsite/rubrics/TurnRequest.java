package onsite.rubrics;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.debrief.Quotes;
import onsite.exercise.interview.Level;

/// A request that asks a model what the interviewer does next, and the check of its reply. The model never writes a
/// fact: it picks prepared questions, and Onsite gives their answers.
///
/// @param statement the exercise, without solutions, hidden facts or notes
/// @param facts the prepared questions, by id
/// @param topics what the interviewer wants to find out, by id
/// @param notes what the interviewer knows and the candidate doesn't, by name; never reference code
/// @param work the candidate's code or drawing, and its results; may be empty
/// @param conversation ends with the message to react to
/// @param listenFor what to take notes on, by id: a description, and the form of its value
/// @param lasting the keys in `notes` and `listenFor` whose values hardly change during a round. They come before the
///     conversation, and the others after it, so that a server can cache the start of the request
/// @param transcribed the candidate's messages that came from speech recognition
public record TurnRequest(
        String statement,
        SequencedMap<String, String> facts,
        SequencedMap<String, String> topics,
        SequencedMap<String, String> notes,
        String work,
        List<Exchange> conversation,
        SequencedMap<String, String> listenFor,
        Set<String> lasting,
        Set<String> transcribed) {
    /// In [#lasting], these stand for all topics, and for the work.
    public static final String TOPICS = "topics";

    public static final String WORK = "work";

    /// Twice what the prompt allows. A longer reply is a lecture.
    private static final int SPEECH_WORDS_MAX = 80;

    private static final int SPEECH_CHARACTERS_MAX = 800;

    /// Keeps a long round within a small context.
    private static final int EXCHANGES_MAX = 40;

    /// Dropping one at a time would change the start of every request.
    private static final int EXCHANGES_DROPPED = 10;

    private static final int VALUE_CHARACTERS_MAX = 500;

    /// A request that takes no notes.
    public TurnRequest(
            String statement,
            SequencedMap<String, String> facts,
            SequencedMap<String, String> topics,
            SequencedMap<String, String> notes,
            String work,
            List<Exchange> conversation) {
        this(statement, facts, topics, notes, work, conversation, new LinkedHashMap<>(), Set.of(), Set.of());
    }

    /// A request without private notes.
    public TurnRequest(
            String statement,
            SequencedMap<String, String> facts,
            SequencedMap<String, String> topics,
            String work,
            List<Exchange> conversation) {
        this(statement, facts, topics, new LinkedHashMap<>(), work, conversation);
    }

    public TurnRequest listeningFor(SequencedMap<String, String> wanted) {
        return new TurnRequest(statement, facts, topics, notes, work, conversation, wanted, lasting, transcribed);
    }

    public TurnRequest withTopics(SequencedMap<String, String> all) {
        return new TurnRequest(statement, facts, all, notes, work, conversation, listenFor, lasting, transcribed);
    }

    public TurnRequest withNotes(SequencedMap<String, String> all) {
        return new TurnRequest(statement, facts, topics, all, work, conversation, listenFor, lasting, transcribed);
    }

    public TurnRequest withLasting(Set<String> keys) {
        return new TurnRequest(statement, facts, topics, notes, work, conversation, listenFor, keys, transcribed);
    }

    /// Marks these messages, too.
    public TurnRequest withTranscribed(Collection<String> messages) {
        Set<String> all = Stream.concat(transcribed.stream(), messages.stream())
                .filter(each -> !each.isBlank())
                .collect(Collectors.toSet());
        return new TurnRequest(statement, facts, topics, notes, work, conversation, listenFor, lasting, all);
    }

    /// The JSON Schema of a reply. It's the same for every request, because some servers cache it with the prompt.
    public static String schema() {
        return Resources.text("turn.schema.json");
    }

    /// A rubric's criteria as topics.
    public static SequencedMap<String, String> topics(Rubric rubric, Level level) {
        var topics = new LinkedHashMap<String, String>();
        rubric.criteria().stream()
                .filter(each -> each.countsAt(level))
                .forEach(each -> topics.put(each.id(), each.probe()));
        return topics;
    }

    /// The instructions without a round, for an app that keeps the conversation itself.
    public static String rules() {
        String prompt = Resources.text("turn.md");
        return prompt.substring(0, prompt.lastIndexOf("```json")).strip();
    }

    public String text() {
        return Resources.prompt("turn.md", Map.of("round", json()));
    }

    String json() {
        ObjectNode round = Resources.JSON.createObjectNode().put("statement", statement);
        round.set("facts", Resources.JSON.valueToTree(facts));
        if (lasting.isEmpty()) {
            putState(round, _ -> true);
            round.set("conversation", Exchange.toJson(recent(), transcribed));
        } else {
            putState(round, lasting::contains);
            round.set("conversation", Exchange.toJson(recent(), transcribed));
            putState(round.putObject("now"), key -> !lasting.contains(key));
        }
        return round.toPrettyString();
    }

    private void putState(ObjectNode json, Predicate<String> wanted) {
        if (wanted.test(TOPICS)) {
            json.set(TOPICS, Resources.JSON.valueToTree(topics));
        }
        listenFor.keySet().stream()
                .filter(wanted)
                .forEach(key -> json.withObjectProperty("listenFor").put(key, listenFor.get(key)));
        notes.keySet().stream()
                .filter(wanted)
                .forEach(key -> json.withObjectProperty("private").put(key, notes.get(key)));
        if (wanted.test(WORK) && !work.isBlank()) {
            json.set(WORK, Resources.JSON.valueToTree(work.lines().toList()));
        }
    }

    private List<Exchange> recent() {
        int excess = Math.max(0, conversation.size() - EXCHANGES_MAX);
        return conversation.subList(Math.ceilDiv(excess, EXCHANGES_DROPPED) * EXCHANGES_DROPPED, conversation.size());
    }

    /// Drops unknown ids, and whatever rests on words that the candidate didn't say.
    ///
    /// @return empty if the reply isn't a turn at all
    public Optional<Turn> check(String reply) {
        // Nested objects count as replies, too, so these keys must come from the one that has the words.
        Optional<JsonNode> whole = JsonReplies.objectWith(reply, "say");
        return whole.flatMap(object -> speech(reply)
                .map(speech -> new Turn(
                        knownFacts(reply),
                        Optional.of(speech),
                        heard(object.path("heard")),
                        object.path("moveOn").asBoolean(),
                        false)));
    }

    private List<String> knownFacts(String reply) {
        JsonNode asked = JsonReplies.values(reply, List.of("facts")).getOrDefault("facts", MissingNode.getInstance());
        return Resources.texts(asked).stream()
                .filter(facts::containsKey)
                .distinct()
                .toList();
    }

    private List<Turn.Heard> heard(JsonNode notes) {
        List<String> words = conversation.stream().map(Exchange::candidate).toList();
        return notes.valueStream()
                .map(note -> new Turn.Heard(
                        note.path("about").asText(""),
                        note.path("value").asText("").strip(),
                        note.path("quote").asText("").strip()))
                .filter(note ->
                        listenFor.containsKey(note.about()) && note.value().length() <= VALUE_CHARACTERS_MAX)
                .filter(note -> Quotes.isEvidence(note.quote(), words))
                .distinct()
                .toList();
    }

    /// Empty if nobody would say the words aloud, or the model didn't count their help.
    private Optional<Turn.Speech> speech(String reply) {
        JsonNode given = Resources.JSON.valueToTree(JsonReplies.values(reply, List.of("say", "help", "topic")));
        String words = given.path("say").asText("").replaceAll("\\s+", " ").strip();
        if (words.isEmpty()) {
            return Optional.of(new Turn.Speech("", 0, ""));
        }
        String help = given.path("help").asText("");
        String topic = given.path("topic").asText("");
        boolean speakable = words.length() <= SPEECH_CHARACTERS_MAX
                && words.split(" ", -1).length <= SPEECH_WORDS_MAX
                && words.chars().anyMatch(Character::isLetter)
                && !words.contains("```");
        if (!speakable || !help.matches("[012]")) {
            return Optional.empty();
        }
        return Optional.of(new Turn.Speech(words, Integer.parseInt(help), topics.containsKey(topic) ? topic : ""));
    }
}
