import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

public class RoomInventory {
    private int total;
    private final Map<LocalDate, Integer> occupied = new HashMap<>();

    public void addRoom() {
        total++;
    }

    public boolean reserve(Stay stay) {
        List<LocalDate> nights = stay.nights().toList();
        for (LocalDate night : nights) {
            if (occupied.getOrDefault(night, 0) >= total) {
                return false;
            }
        }
        nights.forEach(night -> occupied.merge(night, 1, Integer::sum));
        return true;
    }

    public void release(Stay stay) {
        stay.nights().forEach(night -> occupied.merge(night, -1, Integer::sum));
    }
}
