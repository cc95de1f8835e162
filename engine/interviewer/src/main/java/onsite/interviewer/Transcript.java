package onsite.interviewer;

import java.util.ArrayList;
import java.util.List;

/// The lines of a conversation so far, in order.
///
/// An exercise may have stages, each of which begins with [Move#OPEN]. Questions about what the interviewer has said
/// only cover the current stage.
public record Transcript(List<Line> lines) {
    public Transcript {
        lines = List.copyOf(lines);
    }

    /// The interviewer's lines in the current stage, and its earlier remarks about the time.
    public List<Line> replies() {
        List<Line> current = new ArrayList<>();
        for (Line line : lines) {
            if (line.move() == Move.OPEN) {
                current.removeIf(each -> each.move() != Move.TELL_TIME);
            }
            if (!line.byCandidate()) {
                current.add(line);
            }
        }
        return current;
    }

    /// The line that the candidate is replying to.
    public Line pending() {
        return lines.reversed().stream()
                .filter(line -> !line.byCandidate() && !line.move().isAside())
                .findFirst()
                .orElse(Line.SILENCE);
    }

    public boolean has(Move move) {
        return replies().stream().anyMatch(line -> line.move() == move);
    }

    public boolean has(Move move, Topic topic) {
        return replies().stream()
                .anyMatch(line -> line.move() == move && line.topic().equals(topic));
    }

    public boolean has(Topic topic) {
        return replies().stream().anyMatch(line -> line.topic().equals(topic));
    }
}
