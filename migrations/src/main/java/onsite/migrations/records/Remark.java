package onsite.migrations.records;

import java.util.List;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.migrations.json.Journal;

/// A remark that a model added to a conversation before format 226.
///
/// @param turn that it responds to
public record Remark(int turn, Line line) {
    /// Oldest first.
    public static List<Remark> of(Journal journal, String conversation) {
        return journal.entries("remark", conversation).stream()
                .map(entry -> entry.body().path("fields"))
                .filter(fields -> fields.path("turn").asText().matches("\\d{1,9}")
                        && !fields.path("text").asText().isEmpty())
                .map(fields -> new Remark(
                        fields.path("turn").asInt(),
                        Line.of(Reply.of(Move.ANSWER, fields.path("text").asText())
                                .by(fields.path("model").asText()))))
                .toList();
    }
}
