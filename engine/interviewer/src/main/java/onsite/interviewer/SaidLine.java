package onsite.interviewer;

/// A line at its place in an interview. The components are part of the data format.
///
/// @param after the position of the event that it follows
/// @param id unique within its conversation; may be empty
/// @param markdown only for Onsite's own words and the content's
/// @param withMessage whether it goes away if that event is a message, and the candidate takes it back
public record SaidLine(int after, String id, Line line, boolean markdown, boolean withMessage) {
    public static SaidLine plain(int after, String id, Line line) {
        return new SaidLine(after, id, line, false, false);
    }

    public static SaidLine scripted(int after, String id, Reply reply) {
        return new SaidLine(after, id, Line.of(reply), true, false);
    }

    public SaidLine asAside() {
        return new SaidLine(after, id, line.asAside(), markdown, withMessage);
    }

    public SaidLine tiedToMessage() {
        return new SaidLine(after, id, line, markdown, true);
    }
}
