package onsite.labs.world;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/// The simulation's state for one server.
final class SimulatedServer {
    final String name;

    /// Empty if it runs the candidate's code.
    final Optional<SimulatedService> service;

    final SimulatedDisk disk = new SimulatedDisk();

    /// Calls waiting for the server to become free.
    final Queue<Runnable> calls = new ArrayDeque<>();

    /// The running call's remaining actions.
    final Queue<ServerAction> todo = new ArrayDeque<>();

    /// Callbacks to run at its next crash.
    final Queue<Runnable> afterCrash = new ArrayDeque<>();

    boolean up;
    boolean busy;

    /// The trigger of the running call: a client's address, [HandlerCall#START], or empty.
    String cause = "";

    /// The incarnation number: how often it has crashed.
    int life;

    int pausedUntil;

    /// The number of the running call, in replays.
    int step = -1;

    /// The numbers of actions and of calls in the millisecond `countedAt`.
    private int done;

    private int called;
    private int countedAt = -1;

    SimulatedServer(String name, Optional<SimulatedService> service) {
        this.name = name;
        this.service = service;
    }

    /// Whether the running call is a client's.
    boolean serves() {
        return !cause.isEmpty() && !cause.equals(HandlerCall.START);
    }

    int done(int now) {
        count(now);
        return done;
    }

    /// @return how many calls came before this one in the same millisecond
    int called(int now) {
        count(now);
        return called++;
    }

    private void count(int now) {
        if (countedAt != now) {
            countedAt = now;
            done = 0;
            called = 0;
        }
    }

    ServerAction next(int now) {
        count(now);
        done++;
        return todo.remove();
    }

    void crash() {
        up = false;
        busy = false;
        life++;
        pausedUntil = 0;
        calls.clear();
        todo.clear();
        while (!afterCrash.isEmpty()) {
            afterCrash.remove().run();
        }
    }
}
