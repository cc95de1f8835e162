// A ConcurrentLinkedQueue. Don't ship it: publish may never end if subscribers keep adding more.
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

final class Topic<T> {
    private final Queue<Consumer<T>> subscribers = new ConcurrentLinkedQueue<>();

    void subscribe(Consumer<T> subscriber) {
        subscribers.add(subscriber);
    }

    void publish(T message) {
        subscribers.forEach(subscriber -> subscriber.accept(message));
    }
}
