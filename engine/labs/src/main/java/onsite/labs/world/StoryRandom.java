package onsite.labs.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// A seeded random number generator, with the distributions that stories draw from. Times are in milliseconds.
///
/// Seeds determine verdicts, so a change in the number or order of draws changes which stories a program has to pass.
public final class StoryRandom extends Random {
    private static final int FAULT_LENGTH_MAX = 12_000;

    public StoryRandom(long seed) {
        super(seed);
    }

    public boolean oneIn(int cases) {
        return nextInt(cases) == 0;
    }

    public boolean chance(double probability) {
        return nextDouble() < probability;
    }

    public <T> T pick(List<T> all) {
        return all.get(nextInt(all.size()));
    }

    /// Returns a modifiable copy in random order.
    public <T> List<T> shuffled(List<T> all) {
        var copy = new ArrayList<>(all);
        Collections.shuffle(copy, this);
        return copy;
    }

    /// Log-uniform between `min` and `max`.
    public int logUniform(int min, int max) {
        return (int) (min * StrictMath.pow((double) max / min, nextDouble()));
    }

    /// Picks the gap between two requests. The median is 17, so that most requests overlap others.
    public int pause() {
        return logUniform(1, 300);
    }

    /// Picks the name of one of this many servers.
    public String server(int servers) {
        return "n" + (1 + nextInt(servers));
    }

    /// Picks a [Story#seed].
    public long storySeed() {
        return nextInt(1_000_000);
    }

    /// Picks a time at which a server may be working on a request. Messages and syncs take multiples of 5 ms.
    public int moment(int request, int within) {
        return request + 1 + SimulatedNetwork.MILLISECONDS * nextInt(within / SimulatedNetwork.MILLISECONDS);
    }

    /// Picks a fault's duration: long enough for a few messages, for a few retries, or for any timeout. Code that gives
    /// up only shows that after its timeout.
    public int faultLength() {
        return switch (nextInt(3)) {
            case 0 -> logUniform(1, 60);
            case 1 -> logUniform(60, Fault.DELAY_MAX);
            default -> nextInt(Fault.DELAY_MAX, FAULT_LENGTH_MAX);
        };
    }

    public int veryLongFaultLength() {
        return nextBoolean() ? Fault.VERY_LONG_MILLIS : nextInt(FAULT_LENGTH_MAX, Fault.VERY_LONG_MILLIS);
    }

    /// Picks a message's delay.
    public int delay() {
        return nextBoolean() ? logUniform(5, Fault.DELAY_MAX) : longDelay();
    }

    /// Picks a long delay, often the maximum.
    public int longDelay() {
        return oneIn(3) ? Fault.DELAY_MAX : nextInt(300, Fault.DELAY_MAX);
    }

    public Fault.Kind lateOrTwice() {
        return nextBoolean() ? Fault.Kind.LATE : Fault.Kind.TWICE;
    }

    /// Returns a crash that may interrupt the server partway through that millisecond's actions.
    public Fault crash(int at, int until, String server) {
        int done = nextBoolean() ? Fault.AFTER_EVERYTHING : nextInt(4);
        return Fault.crash(at, until, server).with(done, oneIn(4) ? 1 : 0);
    }
}
