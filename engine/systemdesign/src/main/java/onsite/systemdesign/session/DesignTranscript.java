package onsite.systemdesign.session;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import onsite.interviewer.CountedHelp;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.SavedLines;
import onsite.interviewer.Topic;
import onsite.interviewer.Transcript;

/// The lines of an interview, and the help in them.
///
/// A [DesignEvent.Talk] and a [DesignEvent.Respond] hold their own words. What the interviewer says about any other
/// event is worked out once, and is [#unsaved] until the caller has stored it. From then on, the stored lines take its
/// place.
public final class DesignTranscript {
    private final List<Line> lines = new ArrayList<>();

    /// For each line, the position of its event.
    private final List<Integer> positions = new ArrayList<>();

    private final List<Help> help = new ArrayList<>();
    private final CountedHelp counted = new CountedHelp();
    private final List<Failure> failures = new ArrayList<>();
    private final SavedLines saved;
    private final List<SaidLine> unsaved = new ArrayList<>();

    /// The position of the event that's being replayed, and its stored lines that are still to come.
    private int event;

    private final Deque<Line> due = new ArrayDeque<>();

    /// @param counts whether it costs like a hint
    public record Help(String words, Instant at, boolean nudge, boolean counts) {}

    private record Failure(int line, String sentence) {}

    DesignTranscript(SavedLines saved) {
        this.saved = saved;
    }

    /// Replays the event at this position.
    void during(int position, Runnable replay) {
        event = position;
        saved.lines().stream().filter(each -> each.after() == position).forEach(each -> due.add(each.line()));
        replay.run();
        while (!due.isEmpty()) {
            add(due.remove());
        }
    }

    /// Adds what the interviewer says about the current event.
    void say(Reply reply) {
        if (event >= saved.events()) {
            add(Line.of(reply));
            unsaved.add(SaidLine.plain(event, "", Line.of(reply)));
        } else if (!due.isEmpty()) {
            add(due.remove());
        }
    }

    void add(Line line) {
        lines.add(line);
        positions.add(event);
    }

    void add(DesignEvent.Talk talk, Instant at) {
        Reply reply = talk.reply();
        if (talk.isMessage()) {
            add(Line.candidate(talk.text()));
        }
        Line line = Line.of(reply, " ");
        if (!line.words().isEmpty()) {
            add(line);
        }
        if (reply.help() > 0) {
            help.add(new Help(reply.words(), at, reply.help() == Reply.NUDGE, counted.add(reply)));
        }
    }

    void add(DesignEvent.Respond response) {
        if (!response.words().isEmpty()) {
            add(Line.of(Reply.of(Move.SPEAK, response.words()).by(response.model())));
        }
        if (!response.failure().isEmpty()) {
            failures.add(new Failure(lines.size() - 1, response.failure()));
        }
    }

    /// Why the model didn't reply after the line with this index, as sentences.
    public List<String> failuresAfter(int line) {
        return failures.stream()
                .filter(each -> each.line() == line)
                .map(Failure::sentence)
                .toList();
    }

    /// The position of the event at which the line with this index was said.
    int position(int line) {
        return positions.get(line);
    }

    public Transcript all() {
        return new Transcript(lines);
    }

    /// In order.
    public List<SaidLine> unsaved() {
        return List.copyOf(unsaved);
    }

    /// The index of the interviewer's latest line.
    public int latest() {
        return IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).byCandidate())
                .max()
                .orElse(0);
    }

    /// In order.
    public List<Help> help() {
        return List.copyOf(help);
    }

    public boolean hasHinted(String hint) {
        return all().has(Topic.Hint.of(hint));
    }
}
