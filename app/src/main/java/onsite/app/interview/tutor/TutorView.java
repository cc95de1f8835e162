package onsite.app.interview.tutor;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.registry.TutorExchange;

/// The view model of `panel.jte`.
///
/// @param address where its forms post to
/// @param deleteAddress of the page that deletes the conversation
/// @param model the one in Setup
/// @param pending a question that waits for a pasted reply
public record TutorView(
        String name,
        String address,
        String deleteAddress,
        boolean hasCode,
        boolean isFree,
        Optional<LlmEndpoint> model,
        List<TutorExchange> exchanges,
        Optional<Pending> pending) {
    /// @param clarification a prepared answer, in Markdown; may be empty
    /// @param trouble why there's no reply yet; may be empty
    /// @param request the text to paste into a chat
    /// @param isCorrection whether that belongs in the same chat as before
    public record Pending(
            String question, String clarification, String trouble, String request, boolean isCorrection) {}
}
