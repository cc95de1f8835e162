package onsite.systemdesign;

import java.util.List;

/// A type of request that the interviewer sends to every design, such as a click.
///
/// @param id the name used in a call's `for`
/// @param rate the id of the estimate for its peak rate
/// @param writes whether it modifies data, so that no cache can serve it
/// @param readsFrom the types whose writes have to get to a store that it reads
public record RequestType(
        String id, String rate, boolean writes, List<String> readsFrom, List<RequestPathRequirement> needs) {
    public RequestType {
        readsFrom = List.copyOf(readsFrom);
        needs = List.copyOf(needs);
    }

    /// Whether a requirement has its client wait for a store.
    public boolean needsToWait() {
        return writes
                && needs.stream()
                        .anyMatch(need -> need.timing() == RequestPathRequirement.Timing.STORED
                                || need.timing() == RequestPathRequirement.Timing.WAITS);
    }

    /// Whether no design works that answers it before it's stored. An interview may leave that to one of its faults.
    public boolean mustBeStored() {
        return needsToWait()
                && needs.stream()
                        .noneMatch(need -> !need.isVital() && need.timing() == RequestPathRequirement.Timing.WAITS);
    }
}
