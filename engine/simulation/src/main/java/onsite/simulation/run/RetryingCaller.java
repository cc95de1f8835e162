package onsite.simulation.run;

import onsite.simulation.design.RetryPolicy;
import org.jspecify.annotations.Nullable;

/// Makes calls that may time out, be tried again, or fall back to another component.
final class RetryingCaller {
    /// The number of retries that a limited budget can accumulate.
    private static final double SAVED = 10;

    /// More than the attempts that one call can make.
    private static final int ATTEMPTS = 127;

    private final SimulationState world;
    private final DownstreamCallStep link;
    private final RetryPolicy patience;
    private final @Nullable QueueingStation fallback;
    private final @Nullable CircuitBreaker breaker;
    private final double savedMax;
    private double saved;

    RetryingCaller(
            SimulationState world, DownstreamCallStep link, RetryPolicy patience, @Nullable QueueingStation fallback) {
        this.world = world;
        this.link = link;
        this.patience = patience;
        this.fallback = fallback;
        savedMax = Double.isInfinite(patience.budget()) ? patience.budget() : SAVED;
        saved = savedMax;
        breaker =
                patience.breaker().map(rule -> new CircuitBreaker(world, rule)).orElse(null);
    }

    /// @param parent the caller's [ComponentVisit#attempt]
    void start(CallListener caller, Request request, long parent) {
        saved = Math.min(savedMax, saved + patience.budget());
        new Attempt(caller, request, parent, 0).happen();
    }

    private void failed(CallListener caller, Request request, long parent, int number) {
        if (number < patience.retries() && saved >= 1) {
            saved--;
            double pause = patience.backoff() * (1L << Math.min(number, 30));
            world.eventQueue.after(
                    patience.jitter() ? pause * world.random.nextDouble() : pause,
                    new Attempt(caller, request, parent, number + 1));
        } else if (fallback != null) {
            link.send(fallback, caller, request, (parent + 1) * ATTEMPTS - 1);
        } else {
            caller.ended(!patience.required());
        }
    }

    private final class Attempt extends Event implements CallListener {
        private final CallListener caller;
        private final Request request;
        private final long parent;
        private final int number;
        private boolean started;
        private boolean settled;

        /// Whether the circuit breaker rejected it.
        private boolean refused;

        Attempt(CallListener caller, Request request, long parent, int number) {
            this.caller = caller;
            this.request = request;
            this.parent = parent;
            this.number = number;
        }

        /// Starts the attempt the first time, and times it out the second time.
        @Override
        void happen() {
            if (refused) {
                failed(caller, request, parent, Integer.MAX_VALUE);
                return;
            }
            if (started) {
                if (!settled) {
                    link.to.timedOut();
                }
                ended(false);
                return;
            }
            started = true;
            if (breaker != null && !breaker.lets()) {
                refused = true;
                world.eventQueue.after(0, this);
                return;
            }
            if (patience.timeout() < Double.POSITIVE_INFINITY) {
                world.eventQueue.after(patience.timeout(), this);
            }
            link.send(link.to, this, request, parent * ATTEMPTS + number);
        }

        @Override
        public void ended(boolean ok) {
            if (settled) {
                return;
            }
            settled = true;
            if (breaker != null) {
                breaker.ended(ok);
            }
            if (ok) {
                caller.ended(true);
            } else {
                failed(caller, request, parent, number);
            }
        }
    }
}
