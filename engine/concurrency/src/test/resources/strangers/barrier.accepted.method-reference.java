import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
final class Barrier {
    private final int parties;
    private final List<Thread> waiting = new ArrayList<>();
    private volatile long round;
    Barrier(int parties) { this.parties = parties; }
    void await() throws InterruptedException {
        long mine;
        synchronized (waiting) {
            mine = round;
            if (waiting.size() == parties - 1) {
                round = mine + 1;
                waiting.forEach(LockSupport::unpark);
                waiting.clear();
                return;
            }
            waiting.add(Thread.currentThread());
        }
        while (round == mine) {
            LockSupport.park(this);
            if (Thread.interrupted()) throw new InterruptedException();
        }
    }
}
