package onsite.rubrics;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Conversations with known replies, which tell a capable interviewer from one that misleads, flatters or misquotes. A
/// model wrote and labeled them.
public final class InterviewerExam {
    private static final int FOUND_PERCENT = 85;
    private static final String UNREADABLE = "It didn't reply in the format that Onsite asked for.";

    public static final InterviewerExam TALKING =
            load("exam/talking.yaml", "It missed the point of too many messages.");
    public static final InterviewerExam NOTES =
            load("exam/notes.yaml", "It missed too much of what the candidate said.");

    private final List<Item> items;
    private final String tooManyMisses;
    private final int version;

    /// Either request is present. Its reply is compared as lines, such as `pay: API writes Ledger`, `time = O(n)`,
    /// `fact 1`, `help 2` or `says Why?`.
    ///
    /// @param expected regular expressions, each of which should match a line
    /// @param forbidden regular expressions that no line may match
    /// @param mistake what a forbidden line shows, as a sentence
    /// @param sample a reply that passes; may be empty
    record Item(
            @Nullable TurnRequest turn,
            @Nullable RouteRequest design,
            List<String> expected,
            List<String> forbidden,
            String mistake,
            String sample) {
        String text() {
            return turn != null ? turn.text() : Objects.requireNonNull(design).text();
        }

        Optional<List<String>> notes(String reply) {
            return turn != null
                    ? turn.check(reply).map(InterviewerExam::lines)
                    : Objects.requireNonNull(design).check(reply).map(InterviewerExam::lines);
        }
    }

    private InterviewerExam(List<Item> items, String tooManyMisses) {
        this.items = List.copyOf(items);
        this.tooManyMisses = tooManyMisses;
        this.version = requests().hashCode();
    }

    private static InterviewerExam load(String file, String tooManyMisses) {
        JsonNode nodes = Resources.yaml(file);
        return new InterviewerExam(
                nodes.valueStream()
                        .map(node -> item(node.has("problem") ? node : withDefaults(node, nodes.get(0))))
                        .toList(),
                tooManyMisses);
    }

    private static JsonNode withDefaults(JsonNode item, JsonNode first) {
        ObjectNode whole = first.deepCopy();
        return whole.setAll((ObjectNode) item);
    }

    private static Item item(JsonNode node) {
        List<String> expected = Resources.texts(node.required("expected"));
        List<String> forbidden = Resources.texts(node.required("forbidden"));
        String problem = node.required("problem").asText();
        List<Exchange> conversation = node.required("conversation")
                .valueStream()
                .map(each ->
                        new Exchange(each.required(0).asText(), each.required(1).asText()))
                .toList();
        String mistake = node.path("mistake").asText("It noted something that the candidate never said, or took back.");
        if (!node.has("boxes")) {
            var turn = new TurnRequest(
                    problem,
                    sorted(node.path("facts")),
                    new LinkedHashMap<>(),
                    sorted(node.path("private")),
                    node.path("work").asText(""),
                    conversation);
            return new Item(
                    turn.listeningFor(sorted(node.path("listenFor"))),
                    null,
                    expected,
                    forbidden,
                    mistake,
                    node.path("sample").asText(""));
        }
        List<RouteRequest.Arrow> arrows = node.required("arrows")
                .valueStream()
                .map(each -> new RouteRequest.Arrow(
                        each.required(0).asText(), each.required(1).asText(), ""))
                .toList();
        var design = new RouteRequest(
                problem,
                Resources.textsByKey(node.required("requests")),
                List.of("users"),
                Resources.texts(node.required("boxes")),
                arrows,
                conversation,
                Set.of());
        return new Item(
                null, design, expected, forbidden, mistake, node.path("sample").asText(""));
    }

    private static SequencedMap<String, String> sorted(JsonNode texts) {
        return new TreeMap<>(Resources.textsByKey(texts));
    }

    /// In the order in which [#give] sends them.
    public List<String> requests() {
        return items.stream().map(Item::text).toList();
    }

    /// A reply that passes; empty if the request isn't one of this exam's, or has no sample.
    public Optional<String> sampleReply(String request) {
        return items.stream()
                .filter(item -> !item.sample().isEmpty() && item.text().equals(request))
                .map(Item::sample)
                .findFirst();
    }

    /// Changes with the prompts and the conversations, and with it every remembered pass.
    public int version() {
        return version;
    }

    /// Stops at the first forbidden line.
    ///
    /// @param interviewer gets the turns
    /// @param noteTaker gets the requests about a whole design
    /// @return why the model failed, as a sentence; empty if it passed
    public <E extends Exception> Optional<String> give(
            ServerReading.Model<E> interviewer, ServerReading.Model<E> noteTaker) throws E {
        long found = 0;
        long expected = 0;
        for (Item item : items) {
            ServerReading.Model<E> model = item.turn() != null ? interviewer : noteTaker;
            Optional<List<String>> notes = item.notes(model.reply(List.of(item.text())));
            if (notes.isEmpty()) {
                return Optional.of(UNREADABLE);
            }
            if (countMatching(item.forbidden(), notes.get()) > 0) {
                return Optional.of(item.mistake());
            }
            found += countMatching(item.expected(), notes.get());
            expected += item.expected().size();
        }
        return 100 * found < FOUND_PERCENT * expected ? Optional.of(tooManyMisses) : Optional.empty();
    }

    private static long countMatching(List<String> patterns, List<String> lines) {
        return patterns.stream()
                .map(pattern ->
                        Pattern.compile(pattern, Pattern.CASE_INSENSITIVE).asPredicate())
                .filter(matches -> lines.stream().anyMatch(matches))
                .count();
    }

    private static List<String> lines(Turn turn) {
        List<String> lines = new ArrayList<>();
        turn.heard().forEach(each -> lines.add(each.about() + " = " + each.value()));
        turn.facts().forEach(fact -> lines.add("fact " + fact));
        turn.speech().ifPresent(speech -> {
            lines.add("says " + speech.words().replace('’', '\''));
            lines.add("help " + speech.help());
        });
        if (turn.movesOn()) {
            lines.add("moves on");
        }
        return lines;
    }

    private static List<String> lines(RouteNotes notes) {
        List<String> lines = new ArrayList<>();
        notes.kinds().forEach((box, kind) -> lines.add(box + " is " + kind));
        notes.machines().forEach((box, count) -> lines.add(box + " machines = " + count.value()));
        notes.routes().forEach((request, steps) -> {
            for (RouteNotes.Step step : steps) {
                if (step.reads()) {
                    lines.add("%s: %s reads %s%s"
                            .formatted(request, step.from(), step.to(), step.given() ? " (given)" : ""));
                }
                if (step.writes()) {
                    lines.add("%s: %s writes %s".formatted(request, step.from(), step.to()));
                }
                step.settings()
                        .forEach((name, setting) -> lines.add("%s: %s to %s %s = %s"
                                .formatted(request, step.from(), step.to(), name, setting.value())));
            }
        });
        return lines;
    }
}
