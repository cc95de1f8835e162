package onsite.app.career.negotiation;

import java.util.Map;
import onsite.career.negotiation.NegotiationMove;

/// A stored event of a practice negotiation. The names of the components are part of the data format.
sealed interface NegotiationEvent {
    /// @param offer the fields of a [NegotiationOfferForm]
    record Begin(String seed, Map<String, String> offer) implements NegotiationEvent {}

    /// @param amount as the candidate typed it; may be empty
    record Say(NegotiationMove.Kind say, String amount) implements NegotiationEvent {}

    record Guess(NegotiatedRaiseGuess guess) implements NegotiationEvent {}
}
