package onsite.interviewer;

import java.util.Optional;

/// Offers and gives hints. They cost points, so the candidate has to ask for one, or accept it at once.
public record HintOffers(InterviewPolicy policy) {
    /// Whether the message says yes to an offer.
    public static boolean isAccepted(CandidateMessage message, Transcript transcript) {
        return message.act() == DialogueAct.YES && isOnOffer(transcript);
    }

    private static boolean isOnOffer(Transcript transcript) {
        return transcript.latest().move() == Move.OFFER_HINT;
    }

    /// Empty if the message isn't about hints.
    Optional<Reply> reply() {
        boolean offered = isOnOffer(policy.transcript());
        return switch (policy.message().act()) {
            case ASK_HINT -> Optional.of(give());
            case STUCK -> Optional.of(offer());
            case ASK_SOLUTION -> Optional.of(offer().after("I'd like you to get there yourself."));
            case DECLINE_HINT -> Optional.of(declined());
            case YES -> offered ? Optional.of(give()) : Optional.empty();
            case NO -> offered ? Optional.of(declined()) : Optional.empty();
            default -> Optional.empty();
        };
    }

    Reply give() {
        return policy.nextHint().orElseGet(policy::noHint);
    }

    Reply offer() {
        return policy.nextHint().isPresent()
                ? Reply.of(Move.OFFER_HINT, policy.transcript().vary("Would you like a hint?", "Do you want a hint?"))
                : policy.noHint();
    }

    static Reply declined() {
        return Reply.of(Move.ACKNOWLEDGE, "Okay, keep at it.");
    }
}
