package onsite.labs.world;

import org.jspecify.annotations.Nullable;

/// A finished client request, with its outcome.
///
/// @param address the client address passed to the handler
/// @param last whether it's one of the story's [last][Story#last] requests
/// @param server the one that was asked last
/// @param result null unless it's [Outcome#OK]
/// @param startPosition among all starts and ends of the run, as is `endPosition`
public record CompletedRequest(
        ClientRequest request,
        String address,
        boolean last,
        String server,
        int start,
        int end,
        Outcome outcome,
        @Nullable Object result,
        int startPosition,
        int endPosition) {
    public enum Outcome {
        OK,
        /// The server promised that the request had no effect.
        REFUSED,
        /// The client gave up. The request may take effect at any time, or never.
        UNKNOWN
    }

    public boolean isOk() {
        return outcome == Outcome.OK;
    }

    public boolean is(String method) {
        return request.method().equals(method);
    }

    /// Whether the client had its response when the other request began.
    public boolean before(CompletedRequest other) {
        return outcome != Outcome.UNKNOWN && endPosition < other.startPosition;
    }
}
