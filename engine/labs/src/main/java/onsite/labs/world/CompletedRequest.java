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

    public boolean isRefused() {
        return outcome == Outcome.REFUSED;
    }

    public boolean isUnknown() {
        return outcome == Outcome.UNKNOWN;
    }

    public boolean is(String method) {
        return request.is(method);
    }

    public int client() {
        return request.client();
    }

    public String method() {
        return request.method();
    }

    public String argument(int index) {
        return request.argument(index);
    }

    public boolean returned(Object value) {
        return value.equals(result);
    }

    /// Formats the result for a message.
    public String resultText() {
        return JsonValues.text(result);
    }

    /// The response time.
    public int millis() {
        return end - start;
    }

    /// Whether the client had its response when the other request began.
    public boolean before(CompletedRequest other) {
        return outcome != Outcome.UNKNOWN && endPosition < other.startPosition;
    }

    public CompletedRequest endingAt(int time) {
        return new CompletedRequest(
                request, address, last, server, start, time, outcome, result, startPosition, endPosition);
    }
}
