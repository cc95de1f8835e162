// Stores its copy of the list outside the lock, so a new subscriber may never get a message.
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

final class Topic<T> {
    private final List<Consumer<T>> subscribers = new ArrayList<>();
    private volatile List<Consumer<T>> copy;

    synchronized void subscribe(Consumer<T> subscriber) {
        subscribers.add(subscriber);
        copy = null;
    }

    void publish(T message) {
        List<Consumer<T>> current = copy;
        if (current == null) {
            synchronized (this) {
                current = List.copyOf(subscribers);
            }
            copy = current;
        }
        current.forEach(subscriber -> subscriber.accept(message));
    }
}
