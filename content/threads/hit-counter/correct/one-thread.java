// One thread owns the number, and the others send it tasks. Don't ship it: that thread leaks.
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

final class HitCounter {
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private int hits;

    void hit() throws Exception {
        thread.submit(() -> hits++).get();
    }

    int total() throws Exception {
        return thread.submit(() -> hits).get();
    }
}
