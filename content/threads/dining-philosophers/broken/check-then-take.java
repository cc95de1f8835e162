// Looks whether both forks are free, and takes them later.
final class DiningTable {
    private final boolean[] taken;

    DiningTable(int seats) {
        taken = new boolean[seats];
    }

    void dine(int philosopher, Runnable eat) throws InterruptedException {
        int next = (philosopher + 1) % taken.length;
        synchronized (this) {
            while (taken[philosopher] || taken[next]) {
                wait();
            }
        }
        synchronized (this) {
            taken[philosopher] = true;
            taken[next] = true;
        }
        try {
            eat.run();
        } finally {
            synchronized (this) {
                taken[philosopher] = false;
                taken[next] = false;
                notifyAll();
            }
        }
    }
}
