package onsite.interviewer;

/// One finished turn.
///
/// @param failure why the model didn't reply, as a sentence; may be empty
public record TurnResult(Hearing heard, Reply reply, String failure) {
    public static TurnResult unprompted(Reply reply) {
        return new TurnResult(Hearing.NOTHING, reply, "");
    }
}
