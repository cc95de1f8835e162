package onsite.simulation.run;

import java.util.BitSet;
import onsite.simulation.design.RetryPolicy;

/// Opens when too many of the last calls have failed. After a pause, it lets one call through, and
/// closes if that one succeeds.
final class CircuitBreaker {
    private final SimulationState world;
    private final RetryPolicy.Breaker rule;
    private final BitSet failures = new BitSet();
    private int seen;
    private boolean open;
    private boolean probing;
    private double until;

    CircuitBreaker(SimulationState world, RetryPolicy.Breaker rule) {
        this.world = world;
        this.rule = rule;
    }

    boolean lets() {
        if (!open) {
            return true;
        }
        if (probing || world.eventQueue.now < until) {
            return false;
        }
        probing = true;
        return true;
    }

    void ended(boolean ok) {
        if (open) {
            // Calls from before it opened don't matter anymore.
            if (probing) {
                probing = false;
                open = !ok;
                until = world.eventQueue.now + rule.pause();
            }
            return;
        }
        failures.set(seen % rule.calls(), !ok);
        seen++;
        if (seen >= rule.calls() && failures.cardinality() >= rule.failures() * rule.calls()) {
            open = true;
            until = world.eventQueue.now + rule.pause();
            failures.clear();
            seen = 0;
        }
    }
}
