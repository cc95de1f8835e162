package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.interviewer.SaidLine;
import onsite.interviewer.SavedLines;
import onsite.migrations.Exercises;
import onsite.migrations.json.Database;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;
import onsite.migrations.records.MockEvents;

/// Converts one person's mock rounds and loops.
public record RoundConversion(Journal journal, Exercises exercises) {
    public void run() {
        journal.sessions("session").forEach((id, entries) -> {
            if (entries.getFirst().body().path("kind").asText().matches("[a-z]+")) {
                convert(id, entries);
            }
        });
        journal.entries("loop-decision").forEach(entry -> journal.rewrite(entry, RoundConversion::identifyResults));
    }

    /// A decision knows each round's result by its vote, and by whether a reader gave that.
    private static void identifyResults(ObjectNode decision) {
        for (JsonNode each : decision.path("rounds")) {
            if (each instanceof ObjectNode round && round.has("words")) {
                boolean hadReader = round.at("/words/read").isObject()
                        || !round.at("/words/grades").isEmpty();
                round.put("read", hadReader && round.hasNonNull("vote")).remove(List.of("work", "words"));
            }
        }
    }

    private void convert(String id, List<Journal.Entry> entries) {
        if (entries.getFirst().body().path("kind").asText().equals("link")) {
            entries.forEach(journal::delete); // it only held the address of a loop's page for a friend
            return;
        }
        List<OldRound.Event> events = entries.stream()
                .map(RoundConversion::event)
                .flatMap(Optional::stream)
                .toList();
        if (events.size() < entries.size()) {
            return; // its first event is damaged
        }
        if (events.getFirst().kind().equals("round")) {
            var round = new OldRound(id, events);
            settle(round, events.getFirst().body());
            if (!round.beganWithConversations() || round.hasUnspokenReplies()) {
                events.stream()
                        .filter(event -> event.kind().equals("ended"))
                        .forEach(end -> end.body().put("retraceable", false));
            }
            round.items().forEach(item -> Database.attempt(() -> storeLines(round, item)));
            if (round.endedAt().isPresent()) {
                storeOutcome(new FinishedRound(journal, exercises, round));
                new RatedPractice(journal, round).store(round.endedAt().orElseThrow());
            }
            if (!round.isUnderOldRules()) {
                Stream.concat(round.items().stream(), round.extras().stream())
                        .forEach(item -> Database.attempt(() -> storeNarration(round, item)));
            }
            events = events.stream()
                    .map(event -> withoutNotes(withoutSteps(round, event)))
                    .toList();
        }
        for (int i = 0; i < entries.size(); i++) {
            ObjectNode happened = Json.object().set("body", events.get(i).body());
            journal.replace(
                    entries.get(i),
                    happened.put("kind", MockEvents.name(events.get(i).kind())));
        }
    }

    /// The interviewer's notes only repeated parts of the candidate's messages. An approach is a message like others.
    private static OldRound.Event withoutNotes(OldRound.Event event) {
        ObjectNode body = event.body().deepCopy();
        if (body.path("reply") instanceof ObjectNode reply) {
            reply.remove(List.of("correctable", "observed"));
            if (reply.path("spoken") instanceof ObjectNode spoken) {
                spoken.remove("plan");
            }
        }
        if (!event.kind().equals("approach")) {
            return new OldRound.Event(event.kind(), body, event.old(), event.at());
        }
        var costs = new Costs(
                body.path("time").asText(),
                body.path("space").asText(),
                body.path("timeAsSaid").asText(),
                body.path("spaceAsSaid").asText());
        body.put("text", StoredConversation.words(body.path("text").asText(), costs))
                .put("intent", "approach")
                .putNull("question")
                .putNull("maybe")
                .remove(List.of("time", "space", "timeAsSaid", "spaceAsSaid"));
        return new OldRound.Event("asked", body, event.old(), event.at());
    }

    /// Guesses and grades are in the debrief now, and a complexity is among the lines. An end that was undone was a
    /// pause.
    private static OldRound.Event withoutSteps(OldRound round, OldRound.Event event) {
        if (Set.of("confirmed", "dismissed", "complexity").contains(event.kind())) {
            // A run of nothing has no effect, but gives the lines that follow it their time on the exercise's clock.
            ObjectNode run = Json.object()
                    .put("item", event.body().path("item").asInt(-1))
                    .putNull("submission");
            return new OldRound.Event("run", run, event.old(), event.at());
        }
        if (Set.of("predicted", "graded").contains(event.kind())) {
            return new OldRound.Event("item", Json.object().put("item", -1), event.old(), event.at());
        }
        boolean wasUndone = event.kind().equals("ended")
                && round.endedAt().filter(end -> !event.at().isBefore(end)).isEmpty();
        return wasUndone ? new OldRound.Event("paused", Json.object(), event.old(), event.at()) : event;
    }

    /// Later events are known by their position, so one that's unreadable becomes one that has no effect.
    private static Optional<OldRound.Event> event(Journal.Entry entry) {
        String kind = entry.body().path("kind").asText();
        JsonNode old = entry.body().path("body");
        return Database.attempt(() -> new OldRound.Event(kind, MockEvents.body(kind, old), old, entry.at()))
                .or(() -> Set.of("round", "loop").contains(kind)
                        ? Optional.empty()
                        : Optional.of(new OldRound.Event("item", Json.object().put("item", -1), old, entry.at())));
    }

    /// A round that was still open in format 229 went on under today's rules. Only the explanation of a coding problem
    /// went to a reader in format 226.
    private static void settle(OldRound round, ObjectNode plan) {
        boolean ownRound = !plan.path("shared").asBoolean();
        if (!round.endedBefore229()) {
            plan.put("reader", ownRound);
            plan.put("binding", ownRound && (round.endedAt().isPresent() || round.beganWithConversations()));
        } else if (!round.beganWithConversations()) {
            plan.put(
                    "reader",
                    round.needsReader()
                            || (round.hasReaders() && round.items().stream().anyMatch(OldItem::isProblem)));
        }
    }

    /// @return whether the conversation needed converting
    private boolean storeLines(OldRound round, OldItem item) {
        var conversation = new OldConversation(journal, exercises, round, item);
        int events = conversation.events();
        if (events == 0) {
            return false;
        }
        String id = round.conversation(item);
        int covered = round.isUnderOldRules() ? Integer.MAX_VALUE : events;
        Optional<Journal.Entry> stored = journal.entries("lines", id).stream()
                .filter(entry -> entry.body().path("events").asInt() >= events)
                .findFirst();
        if (stored.isEmpty()) {
            journal.append("lines", id, Json.write(new SavedLines(covered, conversation.lines())), round.startedAt());
        } else if (round.isUnderOldRules()) {
            journal.rewrite(stored.get(), lines -> lines.put("events", covered));
        }
        return true;
    }

    /// @return whether there was anything to store. Formats after 227 stored it themselves
    private boolean storeNarration(OldRound round, OldItem item) {
        String id = round.conversation(item);
        boolean isStored = journal.entries("lines", id).stream()
                .anyMatch(entry -> entry.body().path("events").asInt() == 0);
        List<SaidLine> lines = isStored ? List.of() : new OldNarration(journal, exercises, round, item).lines();
        if (!lines.isEmpty()) {
            journal.append("lines", id, Json.write(new SavedLines(0, lines)), round.startedAt());
        }
        return !lines.isEmpty();
    }

    private void storeOutcome(FinishedRound finished) {
        Optional<OldResult.Kept> kept = Database.attempt(
                        () -> new OldResult(journal, exercises, finished.round()).find(finished))
                .flatMap(found -> found);
        kept.ifPresent(it -> Database.attempt(() -> new Measurement(finished, it).store()));
        var _ = Database.attempt(() -> new RoundDebrief(finished, kept).store());
    }
}
