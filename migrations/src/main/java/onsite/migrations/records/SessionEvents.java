package onsite.migrations.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import onsite.catalog.file.Sha256Builder;
import onsite.codebase.assisted.TestRun;
import onsite.codebase.assisted.round.HiddenTestReplay;
import onsite.migrations.json.Database;
import onsite.migrations.json.Fields;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// Converts the events of pull requests, assisted rounds and drills. An event that no version could read is dropped.
public final class SessionEvents {
    private SessionEvents() {}

    public static void convert(Journal journal) {
        for (List<Journal.Entry> events : journal.sessions("code-review").values()) {
            if (events.getFirst().body().at("/fields/slug").asText().equals("changes")) {
                convert(journal, events, SessionEvents::pullRequest);
                events.forEach(event -> journal.changeKind(event, "pull-request"));
            }
        }
        convert(journal, journal.entries("assisted"), SessionEvents::assisted);
        for (List<Journal.Entry> events : journal.sessions("shift").values()) {
            JsonNode first = events.getFirst().body().path("fields");
            boolean isLenient = first.path("exercise").asText().startsWith("drill:")
                    && first.path("seed").asText().isEmpty()
                    && first.path("talk").asText().isEmpty();
            convert(journal, events, fields -> isLenient ? lenient(shift(fields)) : shift(fields));
        }
    }

    /// @param convert throws `IllegalArgumentException` for an unreadable event
    static void convert(Journal journal, List<Journal.Entry> events, Function<Map<String, String>, Fields> convert) {
        for (Journal.Entry event : events) {
            Fields.of(event)
                    .ifPresent(fields -> Database.attempt(
                                    () -> convert.apply(fields).json())
                            .ifPresentOrElse(json -> journal.replace(event, json), () -> journal.delete(event)));
        }
    }

    private static Fields pullRequest(Map<String, String> fields) {
        Fields event = Fields.event(fields, "do");
        return switch (event.type()) {
            case "Begin" -> event.texts("slug", "round");
            case "Change" -> event.object("change");
            case "Comment" ->
                event.numbers("number", "line").texts("file", "text").flags("blocks");
            case "Withdraw" -> event.numbers("comment");
            case "Input" ->
                event.numbers("comment").texts("input", "expected", "actual").words("faults");
            case "Fix" ->
                event.numbers("comment").object("edited").texts("problem").words("faults");
            case "Confirm" -> event.numbers("change", "comment").texts("fault", "by");
            case "Submit", "End" -> event;
            default -> throw new IllegalArgumentException(event.type());
        };
    }

    private static Fields assisted(Map<String, String> fields) {
        Fields event = Fields.event(fields, "step");
        return switch (event.type()) {
            case "Began" -> event.texts("slug", "seed", "round", "folder").rest("deltas");
            case "Edited" -> event.rest("deltas");
            case "Asked", "Replied" -> event.texts("text", "model");
            case "Proposed" -> event.texts("id", "text", "model");
            case "Applied", "Undid" -> event.numbers("offer").rest("deltas");
            case "Discarded" -> event.numbers("offer").texts("line");
            case "Tested" -> ifReadable(event, "run", TestRun.class);
            case "Replayed" -> ifReadable(event, "replay", HiddenTestReplay.class);
            case "Allowed" -> event.set("address", TextNode.valueOf(digest(event.take("address"))));
            case "Answered" -> event.rest("answers");
            case "Advanced", "Stopped", "Scored", "Reopened" -> event;
            default -> throw new IllegalArgumentException(event.type());
        };
    }

    private static Fields ifReadable(Fields event, String name, Class<?> type) {
        JsonNode json = Json.parse(event.take("json"));
        return Database.attempt(() -> Json.read(json, type)).isPresent() ? event.set(name, json) : event;
    }

    /// The first versions stored the address itself.
    private static String digest(String address) {
        return address.matches("[0-9a-f]{64}")
                ? address
                : new Sha256Builder().add(address).hex();
    }

    private static Fields shift(Map<String, String> fields) {
        Fields event = Fields.event(fields, "type").numbers("second");
        return switch (event.type()) {
            case "Begin" ->
                event.texts("exercise").optionalTexts("talk", "round").optionalNumbers("seed");
            case "Ready" -> event.optionalNumbers("clock");
            case "Seconds", "Page", "Refused", "Note", "NotOver" -> event.texts("text");
            case "Action", "Done" -> event.optionalTexts("text");
            case "Pin" -> event.texts("key", "text").words("signals").optionalNumbers("visible", "first");
            case "Unpin" -> event.texts("key");
            case "Tell" -> event.texts("text").words("about").optionalNumbers("next");
            case "End" -> {
                String why = event.take("why");
                if (why.matches("held|stopped|left|interrupted|busy|broken")) {
                    event.set("why", TextNode.valueOf(why));
                }
                yield event.optionalTexts("text");
            }
            case "Cause" -> event.texts("where", "what", "since");
            case "Postmortem" -> event.optionalTexts("cause", "response", "changes");
            case "Say" -> event.texts("text").optionalTexts("signal", "maybe");
            case "Guess" -> event.texts("guess");
            case "Run" ->
                event.numbers(
                        "load",
                        "servers",
                        "pool",
                        "answered",
                        "failed",
                        "missed",
                        "median",
                        "p99",
                        "paying",
                        "connections",
                        "waiting",
                        "charged");
            case "Acknowledge", "Over" -> event;
            default -> throw new IllegalArgumentException(event.type());
        };
    }

    /// Before shifts had a seed, nothing counted as a lapse, and a change was as good as any other evidence.
    private static Fields lenient(Fields event) {
        String key = event.json().path("key").asText();
        if (key.startsWith("change:")) {
            event.json().put("key", "evidence:" + key);
        }
        return event.type().equals("End") ? event.set("lapses", Json.write(List.of())) : event;
    }
}
