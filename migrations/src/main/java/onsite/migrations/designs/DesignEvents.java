package onsite.migrations.designs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.migrations.json.Fields;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;
import onsite.migrations.json.Shape;
import onsite.migrations.records.Topics;
import onsite.systemdesign.session.DesignPhase;

/// Converts the events of design interviews.
final class DesignEvents {
    /// @param old the fields that were stored
    /// @param json today's record, which a replay may still change
    record Event(Journal.Entry entry, Map<String, String> old, ObjectNode json) {
        String kind() {
            return text("do");
        }

        String text(String field) {
            return old.getOrDefault(field, "");
        }

        boolean has(String field) {
            return !text(field).isEmpty();
        }

        /// Lines are known by the positions of events, so it has to stay.
        void cancel() {
            json.removeAll().put("type", "Blank");
        }
    }

    private DesignEvents() {}

    /// @throws IllegalArgumentException if it's unreadable
    static Event convert(Journal.Entry entry, Map<String, String> old) {
        Fields event = Fields.event(old, "do");
        Fields converted = switch (event.type()) {
            case "Begin" ->
                event.texts("design", "numbers", "seed", "round", "drawing", "dive")
                        .optionalTexts("level")
                        .flags("groundwork", "reader");
            case "Talk" ->
                event.texts("text", "failure")
                        .flags("explains", "transcribed")
                        .words("covered")
                        .set("reply", reply(old));
            case "Say" -> talk(event, MatchedMessage.of(old));
            case "Observe" -> event.object("observation");
            case "Upgrade", "Dismiss" -> event.named("Dismiss").texts("id");
            case "Trace" -> event.object("notes").texts("source");
            case "Walk" -> event.object("route");
            case "Settle" -> event.object("decision");
            case "Review" -> event.texts("then", "words");
            case "Confirm" -> event.words("routes", "skipped");
            case "Estimate", "Dictate" -> event.named("Estimate").texts("id", "text");
            case "Draw" -> event.texts("text");
            case "Note" -> event.texts("api", "data");
            case "Go" -> event.set("step", Shape.oneOf(DesignPhase.class).apply(TextNode.valueOf(event.take("step"))));
            case "Choose" -> event.texts("id", "text").flags("right");
            case "Run" ->
                event.texts("dive", "unmet")
                        .set("outcome", outcome(event.take("outcome")))
                        .rest("predicted");
            case "Measure" -> event.words("needless").rest("outcomes", DesignEvents::outcome);
            case "End" -> event.texts("points");
            case "Freeze" -> event.object("brief");
            case "Guess" -> event.texts("guess");
            case "Accept", "Withdraw", "Next", "Rehearse" -> event;
            default -> throw new IllegalArgumentException(event.type());
        };
        return new Event(entry, old, converted.json());
    }

    /// Its replies go among the saved lines.
    private static Fields talk(Fields event, MatchedMessage message) {
        return event.named("Talk")
                .texts("text", "failure")
                .flags("transcribed")
                .words("covered")
                .set("explains", Json.write(!message.asks()))
                .set("reply", Json.write(Reply.of(Move.SPEAK, "").withFacts(message.facts())));
    }

    private static JsonNode reply(Map<String, String> old) {
        Fields reply = Fields.event(old, "do")
                .texts("move", "answer", "words", "model")
                .words("facts")
                .numbers("help");
        String move = Shape.oneOf(Move.class).apply(reply.json().path("move")).asText();
        String topic = reply.take("topic");
        reply.set(
                "topic",
                topic.startsWith("{\"type\":")
                        ? Json.parse(topic)
                        : Json.write(Topics.ofDesign(move, topic, old.getOrDefault("words", ""))));
        return reply.json().without("type");
    }

    private static JsonNode outcome(String json) {
        return Shape.of(Json.parse(json))
                .any(Json.write(0), "event", "load", "errors", "latency", "freshness", "capacity", "cost", "twice")
                .texts("bottleneck")
                .any(Json.object(), "busy")
                .lists("served", "seconds", "sent", "failed")
                .json();
    }
}
