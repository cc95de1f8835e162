import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.*;

final class BoundedQueue<T> {
    private final Object[] ring;
    private int head, tail;
    private final AtomicInteger size = new AtomicInteger();
    private final Lock in = new ReentrantLock(), out = new ReentrantLock();
    private final Condition room = in.newCondition(), data = out.newCondition();
    BoundedQueue(int capacity) { ring = new Object[capacity]; }
    void put(T item) throws InterruptedException {
        int before;
        in.lockInterruptibly();
        try {
            while (size.get() == ring.length) room.await();
            ring[tail] = item;
            tail = (tail + 1) % ring.length;
            before = size.getAndIncrement();
            if (before + 1 < ring.length) room.signal();
        } finally { in.unlock(); }
        if (before == 0) wake(out, data);
    }
    @SuppressWarnings("unchecked")
    T take() throws InterruptedException {
        int before;
        T item;
        out.lockInterruptibly();
        try {
            while (size.get() == 0) data.await();
            item = (T) ring[head];
            ring[head] = null;
            head = (head + 1) % ring.length;
            before = size.getAndDecrement();
            if (before > 1) data.signal();
        } finally { out.unlock(); }
        if (before == ring.length) wake(in, room);
        return item;
    }
    private static void wake(Lock l, Condition c) {
        l.lock();
        try { c.signal(); } finally { l.unlock(); }
    }
}
