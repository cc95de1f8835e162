import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

public class Hotel implements FrontDesk {
    private final Map<RoomType, RoomInventory> inventories = new EnumMap<>(RoomType.class);
    private final PricingStrategyFactory pricing = new PricingStrategyFactory();
    private final WaitingList waitingList = new WaitingList();

    public Hotel(List<RoomType> rooms) {
        for (RoomType type : RoomType.values()) {
            inventories.put(type, new RoomInventory());
        }
        for (RoomType room : rooms) {
            inventories.get(room).addRoom();
        }
        waitingList.addListener(new ConsoleListener());
    }

    @Override
    public Optional<Booking> book(String guest, RoomType type, Stay stay) {
        if (!inventories.get(type).reserve(stay)) {
            return Optional.empty();
        }
        return Optional.of(new Booking(guest, type, stay));
    }

    @Override
    public void cancel(Booking booking) {
        if (waitingList.remove(booking)) {
            return;
        }
        inventories.get(booking.type()).release(booking.stay());
        waitingList.serve(next -> inventories.get(next.type()).reserve(next.stay()));
    }

    @Override
    public int price(Booking booking) {
        PricingStrategy strategy = pricing.create(booking.type());
        return booking.stay().nights().mapToInt(strategy::nightly).sum();
    }

    @Override
    public Booking joinWaitingList(String guest, RoomType type, Stay stay) {
        Booking booking = new Booking(guest, type, stay);
        waitingList.add(booking);
        return booking;
    }

    @Override
    public boolean hasRoom(Booking booking) {
        return !waitingList.contains(booking);
    }
}
