// The turnstile isn't a fair lock, so a later car can get it before one that already waits.
import java.util.concurrent.locks.ReentrantLock;

final class Bridge {
    private final ReentrantLock turnstile = new ReentrantLock();
    private int cars;
    private boolean east;

    void eastbound(Runnable drive) throws InterruptedException {
        cross(true, drive);
    }

    void westbound(Runnable drive) throws InterruptedException {
        cross(false, drive);
    }

    private void cross(boolean toEast, Runnable drive) throws InterruptedException {
        turnstile.lock();
        try {
            enter(toEast);
        } finally {
            turnstile.unlock();
        }
        drive.run();
        leave();
    }

    private synchronized void enter(boolean toEast) throws InterruptedException {
        while (cars > 0 && east != toEast) {
            wait();
        }
        east = toEast;
        cars++;
    }

    private synchronized void leave() {
        cars--;
        notifyAll();
    }
}
