package onsite.migrations.designs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import onsite.interviewer.Line;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.SavedLines;
import onsite.migrations.records.Remark;

/// Collects the lines of an old interview that its events don't hold. A line that a later version has stored already
/// takes the place of the one that the replay gives, since the content may have changed.
final class Transcript {
    private final SavedLines stored;
    private final List<Remark> remarks;
    private final List<SaidLine> lines = new ArrayList<>();
    private final Deque<Line> due = new ArrayDeque<>();
    private int event;
    private int count;
    private Optional<Line> last = Optional.empty();

    Transcript(SavedLines stored, List<Remark> remarks) {
        this.stored = stored;
        this.remarks = remarks;
    }

    /// Replays the event at this position.
    void during(int position, Runnable replay) {
        event = position;
        stored.lines().stream().filter(each -> each.after() == position).forEach(each -> due.add(each.line()));
        replay.run();
        while (!due.isEmpty()) {
            addUnstored(due.remove());
        }
    }

    void say(Reply reply) {
        if (event >= stored.events()) {
            addUnstored(Line.of(reply));
        } else if (!due.isEmpty()) {
            addUnstored(due.remove());
        }
    }

    void addUnstored(Line line) {
        lines.add(SaidLine.plain(event, "", line));
        add(line);
    }

    /// For a line that its event holds.
    void add(Line line) {
        last = Optional.of(line);
        count++;
        remarks.stream()
                .filter(remark -> remark.turn() == count)
                .forEach(remark -> lines.add(SaidLine.plain(event, "", remark.line())));
    }

    Optional<Line> last() {
        return last;
    }

    /// @param events how many were replayed
    SavedLines saved(int events) {
        return new SavedLines(events, lines).followedBy(stored);
    }
}
