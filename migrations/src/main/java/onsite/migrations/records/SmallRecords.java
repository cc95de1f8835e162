package onsite.migrations.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.coach.memory.Rating;
import onsite.exercise.Verdict;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// Converts practice entries, problem lists and cards.
public final class SmallRecords {
    private static final Pattern NUMBERED = Pattern.compile("LeetCode \\d{1,4}|\\d{1,4}\\. .*");

    private static final Pattern MARKUP = Pattern.compile(
            "\\(media left out\\)|!\\[[^\\]\\[]*\\]|\\((?:http|mailto|onsite-)[^()]*\\)|```\\w*|<br>|crossed out:|\\[/?latex|\\[/\\$"
                    + "|\\d++\\\\?\\.(?!\\d)|[-\\\\`*_|#$()\\[\\]>~^“”\\h\\v]");

    private SmallRecords() {}

    public static void convert(Journal journal) {
        journal.entriesLike("done", "%imported")
                .forEach(entry -> journal.rewrite(entry, SmallRecords::importedAttempt));
        journal.entries("own-list").forEach(entry -> journal.rewrite(entry, SmallRecords::list));
        journal.entries("own-card").forEach(entry -> journal.rewrite(entry, card -> card(entry.id(), card)));
    }

    /// An imported solution that didn't compile counted as a failure, although it may only need the person's other
    /// files.
    private static void importedAttempt(ObjectNode attempt) {
        if (attempt.path("reason").asText().equals(Verdict.COMPILE_ERROR.code())) {
            attempt.set("rating", Json.write(Rating.HARD));
            attempt.put("reason", "You solved this on another site, and Onsite hasn't judged it.");
        }
    }

    /// The first lists had their missing problems at the end, among the lines that weren't recognized.
    private static void list(ObjectNode list) {
        if (list.hasNonNull("details")) {
            return;
        }
        Set<String> lines =
                list.path("text").asText().lines().map(String::strip).collect(Collectors.toSet());
        List<String> missing = list.path("missing")
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> NUMBERED.matcher(name).matches() || !lines.contains(name))
                .toList();
        int known = list.path("problems").size();
        list.set("missing", Json.write(missing));
        list.set(
                "details",
                Json.array(IntStream.range(known, known + missing.size())
                        .mapToObj(place -> Json.object().put("place", place).put("link", ""))));
        list.put("byFrequency", false);
    }

    /// If a file had no ids, a card got one from Onsite's own Markdown, which has changed since.
    private static void card(String id, ObjectNode card) {
        String question = card.path("question").asText();
        String answer = card.path("answer").asText();
        UUID ofMarkdown = UUID.nameUUIDFromBytes((question + "\n\n" + answer).getBytes(StandardCharsets.UTF_8));
        if (id.equals(ofMarkdown.toString().replace("-", ""))) {
            card.put("words", MARKUP.matcher(question + "\u001f" + answer).replaceAll(""));
        }
    }
}
