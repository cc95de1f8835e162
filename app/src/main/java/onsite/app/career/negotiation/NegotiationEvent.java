package onsite.app.career.negotiation;

import java.util.Map;
import java.util.Optional;
import onsite.career.negotiation.NegotiationMove;

/// A stored event of a practice negotiation. The names of the records and their components are part of the data format.
public sealed interface NegotiationEvent {
    /// @param offer the fields of a [NegotiationOfferForm]
    record Begin(String seed, Map<String, String> offer) implements NegotiationEvent {}

    /// @param amount as the candidate typed it; may be empty
    /// @param words the candidate's own, if they confirmed the move that a model made of them
    /// @param allowed the digest of the remote server that they let read this call's words
    /// @param parts the typed amounts of a package or a close, by pay component
    record Say(
            NegotiationMove.Kind say,
            String amount,
            Optional<String> words,
            Optional<String> allowed,
            Map<String, String> parts)
            implements NegotiationEvent {}

    record Guess(NegotiatedRaiseGuess guess) implements NegotiationEvent {}
}
