package onsite.simulation.run;

import onsite.simulation.design.Call;
import onsite.simulation.design.Distribution;
import onsite.simulation.design.RequestKind;
import onsite.simulation.design.RetryPolicy;
import org.jspecify.annotations.Nullable;

/// A call that one component makes to another.
final class DownstreamCallStep extends DownstreamStep {
    final QueueingStation to;
    final double share;
    final boolean waits;

    /// How many calls start together.
    final int callsAtOnce;

    private final SimulationState world;
    private final int times;
    private final Call call;
    private final boolean keyed;
    private final Distribution delay;
    private final boolean delayed;

    /// A bit for each kind of request that makes this call.
    private final long kinds;

    private final @Nullable RetryingCaller attempts;

    /// @param fallback null if there's none
    DownstreamCallStep(
            SimulationState world, Call call, long kinds, QueueingStation to, @Nullable QueueingStation fallback) {
        super(call.parallel());
        this.world = world;
        this.to = to;
        this.kinds = kinds;
        share = call.share();
        waits = call.waits();
        times = call.times();
        callsAtOnce = parallel || !waits ? times : 1;
        this.call = call;
        keyed = call.keyed();
        delay = call.delay();
        delayed = delay.mean() > 0;
        attempts = call.patience().equals(RetryPolicy.ENDLESS)
                ? null
                : new RetryingCaller(world, this, call.patience(), fallback);
    }

    @Override
    @Nullable
    DownstreamCallStep choose(Request request) {
        boolean happens = times > 0 && isFor(request) && (share >= 1 || world.random.nextDouble() < share);
        return happens ? this : null;
    }

    boolean isFor(Request request) {
        if (request.client.number == Client.SCHEDULER) {
            return call.isFor(RequestKind.SCHEDULED);
        }
        return (kinds >>> request.client.number & 1) != 0;
    }

    /// Makes the call, with all its repetitions.
    ///
    /// @param caller is notified at the end of each of [#callsAtOnce] calls
    void start(CallListener caller, Request request, long attempt) {
        if (callsAtOnce < times) {
            new Repeated(this, caller, request, attempt, times).ended(true);
            return;
        }
        for (int i = 0; i < times; i++) {
            once(caller, request, attempt);
        }
    }

    private void once(CallListener caller, Request request, long attempt) {
        if (attempts == null) {
            send(to, caller, request, attempt);
        } else {
            attempts.start(caller, request, attempt);
        }
    }

    /// Sends a single request, without retries or a timeout.
    void send(QueueingStation station, CallListener caller, Request request, long attempt) {
        double on = delayed ? delay.sample(world.random) : 0;
        var visit = new ComponentVisit(station, caller, request, call, keyed ? 0 : attempt, world.eventQueue.now + on);
        world.began();
        if (delayed) {
            world.eventQueue.after(on, new Delivery(station, visit));
        } else {
            station.arrive(visit);
        }
    }

    /// Sequential repetitions of a call.
    private static final class Repeated implements CallListener {
        private final DownstreamCallStep link;
        private final CallListener caller;
        private final Request request;
        private final long attempt;
        private int left;

        Repeated(DownstreamCallStep link, CallListener caller, Request request, long attempt, int left) {
            this.link = link;
            this.caller = caller;
            this.request = request;
            this.attempt = attempt;
            this.left = left;
        }

        @Override
        public void ended(boolean ok) {
            if (ok && left > 0) {
                left--;
                link.once(this, request, attempt);
            } else {
                caller.ended(ok);
            }
        }
    }

    private static final class Delivery extends Event {
        private final QueueingStation station;
        private final ComponentVisit visit;

        Delivery(QueueingStation station, ComponentVisit visit) {
            this.station = station;
            this.visit = visit;
        }

        @Override
        void happen() {
            station.arrive(visit);
        }
    }
}
