package onsite.systemdesign;

import java.util.List;

/// A type of request that the interviewer sends to every design, such as a click.
///
/// @param id the name used in a call's `for`
/// @param rate the id of the estimate for its peak rate
/// @param writes whether it modifies data, so that no cache can serve it
public record RequestType(String id, String rate, boolean writes, List<RequestPathRequirement> needs) {
    public RequestType {
        needs = List.copyOf(needs);
    }
}
