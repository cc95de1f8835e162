package onsite.interviewer;

/// The candidate's part of a turn, before anybody has interpreted it.
///
/// @param text empty if they answered out loud, or said nothing new
public record Utterance(String text, Delivery delivery) {
    /// The candidate has stopped talking, or hasn't said anything.
    public static final Utterance PAUSE = new Utterance("", Delivery.PAUSE);

    public enum Delivery {
        TYPED,
        /// More may follow.
        SPOKEN,
        PAUSE
    }

    public static Utterance of(String text, boolean spoken) {
        return new Utterance(text, spoken ? Delivery.SPOKEN : Delivery.TYPED);
    }

    public boolean isSpoken() {
        return delivery == Delivery.SPOKEN;
    }

    public boolean isPause() {
        return delivery == Delivery.PAUSE;
    }
}
