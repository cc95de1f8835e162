package onsite.rubrics;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Conversations with known notes, which tell a faithful note taker from one that overlooks, corrects or improves
/// what the candidate said. A model wrote and labeled them.
public final class NoteTakingExam {
    private static final int FOUND_PERCENT = 85;
    private static final String UNREADABLE = "It didn't reply in the format that Onsite asked for.";

    public static final NoteTakingExam WHOLE = load();

    private final List<Item> items;

    /// Either request is present. Its notes are compared as lines, such as `pay: API writes Ledger` or `time = O(n)`.
    ///
    /// @param expected regular expressions, each of which should match a line
    /// @param forbidden regular expressions that no line may match
    record Item(
            @Nullable TurnRequest turn, @Nullable RouteRequest design, List<String> expected, List<String> forbidden) {
        String text() {
            return turn != null ? turn.text() : Objects.requireNonNull(design).text();
        }

        Optional<List<String>> notes(String reply) {
            return turn != null
                    ? turn.check(reply).map(NoteTakingExam::lines)
                    : Objects.requireNonNull(design).check(reply).map(NoteTakingExam::lines);
        }
    }

    private NoteTakingExam(List<Item> items) {
        this.items = List.copyOf(items);
    }

    private static NoteTakingExam load() {
        return new NoteTakingExam(Resources.yaml("exam/notes.yaml")
                .valueStream()
                .map(NoteTakingExam::item)
                .toList());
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
        if (node.has("listenFor")) {
            var turn = new TurnRequest(problem, new LinkedHashMap<>(), new LinkedHashMap<>(), "", conversation);
            return new Item(
                    turn.listeningFor(new TreeMap<>(Resources.textsByKey(node.get("listenFor")))),
                    null,
                    expected,
                    forbidden);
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
                conversation);
        return new Item(null, design, expected, forbidden);
    }

    /// In the order in which [#give] sends them.
    public List<String> requests() {
        return items.stream().map(Item::text).toList();
    }

    /// Changes with the prompts and the conversations, and with it every remembered pass.
    public int version() {
        return requests().hashCode();
    }

    /// Stops at the first invented note.
    ///
    /// @return why the model failed, as a sentence; empty if it passed
    public <E extends Exception> Optional<String> give(ServerReading.Model<E> model) throws E {
        long found = 0;
        long expected = 0;
        for (Item item : items) {
            Optional<List<String>> notes = item.notes(model.reply(List.of(item.text())));
            if (notes.isEmpty()) {
                return Optional.of(UNREADABLE);
            }
            if (countMatching(item.forbidden(), notes.get()) > 0) {
                return Optional.of("It noted something that the candidate never said, or took back.");
            }
            found += countMatching(item.expected(), notes.get());
            expected += item.expected().size();
        }
        return 100 * found < FOUND_PERCENT * expected
                ? Optional.of("It missed too much of what the candidate said.")
                : Optional.empty();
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
