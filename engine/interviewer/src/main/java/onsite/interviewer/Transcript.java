package onsite.interviewer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.rubrics.Exchange;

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

    /// The interviewer's latest line.
    public Line latest() {
        return lines.reversed().stream()
                .filter(line -> !line.byCandidate())
                .findFirst()
                .orElse(Line.SILENCE);
    }

    public long count(Move move) {
        return replies().stream().filter(line -> line.move() == move).count();
    }

    public boolean has(Move move) {
        return count(move) > 0;
    }

    public boolean has(Move move, Topic topic) {
        return replies().stream()
                .anyMatch(line -> line.move() == move && line.topic().equals(topic));
    }

    public boolean has(Topic topic) {
        return replies().stream().anyMatch(line -> line.topic().equals(topic));
    }

    /// The candidate's latest line, if it's speech that the interviewer is still listening to.
    public Optional<Line> unfinished() {
        return lines.reversed().stream().findFirst().filter(line -> line.topic() instanceof Topic.Unfinished);
    }

    /// The candidate's words since the interviewer last spoke, and then these.
    public String unanswered(String next) {
        List<String> earlier = lines.reversed().stream()
                .takeWhile(Line::byCandidate)
                .map(Line::words)
                .toList();
        return (String.join(" ", earlier.reversed()) + " " + next).strip();
    }

    /// The lines that a reader gets.
    public Transcript withoutAsides() {
        return new Transcript(lines.stream().filter(line -> !line.aside()).toList());
    }

    /// Whether the candidate has said something for a reader since the [#pending] line.
    public boolean hasAnsweredPending() {
        return lines.reversed().stream()
                .takeWhile(line -> line.byCandidate() || line.move().isAside())
                .anyMatch(line -> line.byCandidate() && !line.aside());
    }

    /// Pairs each of the candidate's messages with what the interviewer said since the one before.
    ///
    /// @param next the candidate's words after the last line; may be empty
    public List<Exchange> exchanges(String next) {
        List<Exchange> exchanges = new ArrayList<>();
        List<String> said = new ArrayList<>();
        for (Line line : lines) {
            if (line.byCandidate()) {
                exchanges.add(new Exchange(String.join("\n", said), line.words()));
                said.clear();
            } else {
                said.add(line.words());
            }
        }
        if (!said.isEmpty() || !next.isBlank()) {
            exchanges.add(new Exchange(String.join("\n", said), next));
        }
        return exchanges;
    }

    /// The first of the wordings that the interviewer has used least. No move may depend on the result.
    public String vary(String... wordings) {
        return Stream.of(wordings)
                .min(Comparator.comparingLong(this::timesSaid))
                .orElseThrow();
    }

    /// The sentence, or nothing if the interviewer has said it before. No move may depend on the result.
    String once(String sentence) {
        return timesSaid(sentence) == 0 ? sentence : "";
    }

    private long timesSaid(String words) {
        return replies().stream().filter(line -> line.words().contains(words)).count();
    }
}
