package onsite.migrations.designs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import onsite.coach.session.SessionScore;
import onsite.exercise.Slug;
import onsite.interviewer.SavedLines;
import onsite.migrations.Exercises;
import onsite.migrations.designs.DesignEvents.Event;
import onsite.migrations.json.Database;
import onsite.migrations.json.Fields;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;
import onsite.migrations.records.Remark;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.faults.DesignSimulator;

/// Converts one person's design interviews.
public record DesignConversion(Journal journal, Exercises exercises) {
    public void run() {
        journal.sessions("design-interview").forEach(this::convert);
    }

    private void convert(String id, List<Journal.Entry> entries) {
        List<Event> events = new ArrayList<>();
        for (Journal.Entry entry : entries) {
            Fields.of(entry)
                    .ifPresent(old -> Database.attempt(() -> DesignEvents.convert(entry, old))
                            .ifPresentOrElse(events::add, () -> journal.delete(entry)));
        }
        if (!events.isEmpty()
                && events.getFirst().kind().equals("begin")
                && !events.getFirst().has("observations")) {
            var _ = Database.attempt(() -> settle(id, events));
        }
        ProposedNotes.settle(events);
        events.forEach(event -> journal.replace(event.entry(), event.json()));
    }

    /// For an interview that began before format 228. If it wasn't over, it goes on under today's rules.
    ///
    /// @return whether its question still exists
    private boolean settle(String id, List<Event> events) {
        Event begin = events.getFirst();
        List<Event> old = events.stream()
                .takeWhile(event -> !event.kind().equals("upgrade"))
                .toList();
        boolean isOver = old.stream().anyMatch(event -> event.kind().equals("end"));
        if (!isOver && begin.has("round")) {
            begin.json().put("reader", true);
        }
        Optional<DesignInterview> question = exercises.design(new Slug(begin.text("design")));
        if (question.isEmpty()) {
            return false;
        }
        String conversation = "design/" + id;
        List<Journal.Entry> saved = journal.entries("lines", conversation);
        SavedLines stored = saved.stream()
                .findFirst()
                .map(entry -> Json.read(entry.body(), SavedLines.class))
                .orElse(SavedLines.NONE);
        var transcript = new Transcript(stored, Remark.of(journal, conversation));
        var interview = new OldInterview(question.get(), begin);
        new Replay(interview, transcript, begin).run(old);
        JsonNode lines = Json.write(transcript.saved(old.size()));
        if (saved.isEmpty()) {
            journal.append("lines", conversation, lines, interview.began());
        } else {
            journal.replace(saved.getFirst(), lines);
        }
        if (isOver) {
            if (interview.points.isEmpty()) {
                measure(id, interview);
            }
            storeScore(id, interview, begin);
        }
        return true;
    }

    /// The first versions ended an interview without simulating its final design.
    private void measure(String id, OldInterview over) {
        List<DeepDiveQuestion> faults = over.interview().faults().stream()
                .filter(dive -> over.isRepair() || over.runs().tried(dive))
                .toList();
        over.drawn((_, _) -> {})
                .ifPresent(design -> over.measured.putAll(
                        new DesignSimulator(over.interview(), over.scale(), design).measure(faults)));
        over.points = String.valueOf(Marks.of(over).points());
        ObjectNode measure = Json.object().put("type", "Measure");
        measure.putArray("needless");
        ObjectNode outcomes = measure.putObject("outcomes");
        // The order of `busy` differs from run to run.
        over.measured.forEach((fault, outcome) -> outcomes.set(
                fault, ((ObjectNode) Json.write(outcome)).set("busy", Json.write(new TreeMap<>(outcome.busy())))));
        journal.append("design-interview", id, measure, over.latest());
        journal.append(
                "design-interview", id, Json.object().put("type", "End").put("points", over.points), over.latest());
    }

    private void storeScore(String id, OldInterview interview, Event begin) {
        Optional<Journal.Entry> stored =
                journal.entries("session-score", id).stream().findFirst();
        SessionScore score = stored.map(entry -> Json.read(entry.body(), SessionScore.class))
                .orElseGet(() -> OldScore.of(interview));
        if (!interview.needsReader() && !interview.isRehearsal) {
            score = OldScore.asAtTheTime(interview, score, reported(begin.text("round"), id));
        }
        if (stored.isEmpty()) {
            journal.append("session-score", id, Json.write(score), interview.latest());
        } else {
            journal.replace(stored.get(), Json.write(score));
        }
    }

    /// The event in which an interview told its mock round the result.
    private Optional<JsonNode> reported(String round, String interview) {
        List<JsonNode> events = journal.entries("session", round).stream()
                .<JsonNode>map(Journal.Entry::body)
                .toList();
        return events.stream()
                .filter(event -> event.at("/body/address").asText().endsWith("/" + interview))
                .findFirst()
                .flatMap(opened -> events.reversed().stream()
                        .filter(event -> event.path("kind").asText().equals("scored")
                                && event.at("/body/item").equals(opened.at("/body/item")))
                        .findFirst())
                .map(event -> event.path("body"));
    }
}
