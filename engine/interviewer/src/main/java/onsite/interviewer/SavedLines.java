package onsite.interviewer;

import java.util.List;
import java.util.stream.Stream;

/// What the interviewer said about the first events of an interview, other than its replies to messages. The
/// components are part of the data format.
///
/// @param events how many events it's complete for
/// @param lines in the order in which they were said
public record SavedLines(int events, List<SaidLine> lines) {
    public static final SavedLines NONE = new SavedLines(0, List.of());

    /// The number of events of lines to which nothing may be added.
    public static final int FINAL = Integer.MAX_VALUE;

    public SavedLines {
        lines = List.copyOf(lines);
    }

    /// Adds the lines about later events. If two computers saved lines about the same event, these count.
    public SavedLines followedBy(SavedLines later) {
        Stream<SaidLine> more = later.lines.stream().filter(line -> line.after() >= events);
        return new SavedLines(
                Math.max(events, later.events),
                Stream.concat(lines.stream(), more).toList());
    }
}
