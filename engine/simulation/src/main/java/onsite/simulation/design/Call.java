package onsite.simulation.design;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// A call to another component.
///
/// @param kinds the kinds of request that make this call; empty for all
/// @param share the probability that it happens
/// @param times how often it's repeated; sequentially, unless it's `parallel` or asynchronous. 0 for a path that
/// carries data, but no load
/// @param parallel start the next call at the same time
/// @param waits whether it's synchronous
/// @param write write through a cache, even on a hit
/// @param keyed whether every attempt of a request carries the same idempotency key
/// @param delay the time in transit, such as a replica's lag
/// @param returns whether it closes a cycle, like a worker that saves its result. The callee only does its own work
public record Call(
        String to,
        Set<String> kinds,
        double share,
        int times,
        boolean parallel,
        boolean waits,
        boolean write,
        boolean keyed,
        Distribution delay,
        RetryPolicy patience,
        boolean returns)
        implements CallStep {
    public Call {
        kinds = Set.copyOf(kinds);
    }

    public static Call to(String component) {
        return new Call(
                component,
                Set.of(),
                1,
                1,
                false,
                true,
                false,
                false,
                Distribution.Constant.ZERO,
                RetryPolicy.ENDLESS,
                false);
    }

    @Override
    public List<Call> calls() {
        return List.of(this);
    }

    public boolean isFor(String kind) {
        return kinds.isEmpty() || kinds.contains(kind);
    }

    /// The same call, for one kind of request only.
    public Call only(String kind) {
        return new Call(to, Set.of(kind), share, times, parallel, waits, write, keyed, delay, patience, returns);
    }

    public Call withTimes(int changed) {
        return new Call(to, kinds, share, changed, parallel, waits, write, keyed, delay, patience, returns);
    }

    public Call withWrite(boolean changed) {
        return new Call(to, kinds, share, times, parallel, waits, changed, keyed, delay, patience, returns);
    }

    public Call withKey(boolean changed) {
        return new Call(to, kinds, share, times, parallel, waits, write, changed, delay, patience, returns);
    }

    public Call withShare(double changed) {
        return new Call(to, kinds, changed, times, parallel, waits, write, keyed, delay, patience, returns);
    }

    Call withPatience(UnaryOperator<RetryPolicy> change) {
        return with(change.apply(patience));
    }

    public Call with(RetryPolicy changed) {
        return new Call(to, kinds, share, times, parallel, waits, write, keyed, delay, changed, returns);
    }

    public Call withoutWaiting() {
        return withWaiting(false);
    }

    public Call withWaiting(boolean changed) {
        return new Call(to, kinds, share, times, parallel, changed, write, keyed, delay, patience, returns);
    }

    /// The same call, before the [CycleResolver] has looked at it.
    public Call unresolved() {
        return new Call(to, kinds, share, times, parallel, waits, write, keyed, delay, patience, false);
    }

    Call returning() {
        return new Call(to, kinds, share, times, parallel, waits, write, keyed, delay, patience, true);
    }

    /// The same call, to another component.
    public Call redirected(String other) {
        return new Call(other, kinds, share, times, parallel, waits, write, keyed, delay, patience, returns);
    }

    /// @param changed empty for all
    public Call withKinds(Set<String> changed) {
        return new Call(to, changed, share, times, parallel, waits, write, keyed, delay, patience, returns);
    }
}
