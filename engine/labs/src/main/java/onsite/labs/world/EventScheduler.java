package onsite.labs.world;

import java.util.PriorityQueue;

/// The simulation's clock and event queue.
final class EventScheduler {
    /// Event kinds that run first within a millisecond, in this order.
    enum Early {
        CALM,
        PAUSE,
        NEXT_CALL
    }

    private record Event(int at, long rank, long order, Runnable what) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            if (at != other.at) {
                return Integer.compare(at, other.at);
            }
            return rank != other.rank ? Long.compare(rank, other.rank) : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final long seed;
    private long order;
    private int now;

    EventScheduler(long seed) {
        this.seed = seed;
    }

    int now() {
        return now;
    }

    int size() {
        return events.size();
    }

    void at(int time, Runnable what) {
        add(time, 0, what);
    }

    void early(int time, Early kind, Runnable what) {
        add(time, kind == Early.CALM ? -3 : kind == Early.PAUSE ? -2 : -1, what);
    }

    /// Schedules an event after all others in that millisecond.
    void late(int time, String server, Runnable what) {
        add(time, Long.MAX_VALUE - (server.hashCode() & Integer.MAX_VALUE), what);
    }

    /// Schedules a delivery. Messages that arrive at the same time on different links get a pseudo-random order.
    void inAnyOrder(int time, int link, Runnable what) {
        add(time, 1 + DerivedSeeds.ofMessage(link, time, seed), what);
    }

    private void add(int time, long rank, Runnable what) {
        if (time < now) {
            throw new IllegalStateException("%d ms is over at %d ms".formatted(time, now));
        }
        events.add(new Event(time, rank, order++, what));
    }

    void advance() {
        Event event = events.remove();
        now = event.at;
        event.what.run();
    }
}
