import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

public class WaitingList {
    private final List<Booking> bookings = new ArrayList<>();
    private final List<WaitingListListener> listeners = new ArrayList<>();

    public void addListener(WaitingListListener listener) {
        listeners.add(listener);
    }

    public void add(Booking booking) {
        bookings.add(booking);
        listeners.forEach(listener -> listener.onJoined(booking));
    }

    public boolean remove(Booking booking) {
        return bookings.remove(booking);
    }

    public boolean contains(Booking booking) {
        return bookings.contains(booking);
    }

    public void serve(Predicate<Booking> tryToReserve) {
        for (Booking booking : new ArrayList<>(bookings)) {
            if (tryToReserve.test(booking)) {
                bookings.remove(booking);
                listeners.forEach(listener -> listener.onServed(booking));
            }
        }
    }
}

interface WaitingListListener {
    void onJoined(Booking booking);

    void onServed(Booking booking);
}

class ConsoleListener implements WaitingListListener {
    @Override
    public void onJoined(Booking booking) {}

    @Override
    public void onServed(Booking booking) {
        System.out.println("Dear " + booking.guest() + ", we have a room for you.");
    }
}
