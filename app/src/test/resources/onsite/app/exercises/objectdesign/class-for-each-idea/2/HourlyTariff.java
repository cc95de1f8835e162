import java.time.*;
import java.util.*;

record HourlyTariff(long cents) implements Tariff {
    public long fee(Duration stay) {
        return Math.ceilDiv(stay.toMinutes(), 60) * cents;
    }
}
