package onsite.systemdesign.estimates;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import onsite.systemdesign.estimates.Quantity.Time;

/// The words that a [UnitCalculator] reads as units.
final class UnitVocabulary {
    private UnitVocabulary() {}

    static Map<String, Quantity> units() {
        var units = new HashMap<String, Quantity>();
        for (Time time : Time.values()) {
            units.put(time.symbol, Quantity.of(1, time));
            units.put(time.symbol + "s", Quantity.of(1, time));
            units.put(time.name().toLowerCase(Locale.ROOT), Quantity.of(1, time));
            units.put(time.name().toLowerCase(Locale.ROOT) + "s", Quantity.of(1, time));
        }
        units.put("sec", Quantity.of(1, Time.SECOND));
        units.put("secs", Quantity.of(1, Time.SECOND));
        units.put("h", Quantity.of(1, Time.HOUR));
        units.put("hr", Quantity.of(1, Time.HOUR));
        units.put("d", Quantity.of(1, Time.DAY));
        units.put("yr", Quantity.of(1, Time.YEAR));
        String[] prefixes = {"", "K", "M", "G", "T", "P"};
        for (int power = 0; power < prefixes.length; power++) {
            String prefix = prefixes[power];
            var bytes = new Quantity(Math.pow(1_000, power), 1, Map.of());
            Quantity bits = bytes.per(Quantity.of(8));
            units.put(prefix + "B", bytes);
            units.put(prefix.toLowerCase(Locale.ROOT) + "bit", bits);
            units.put(prefix.toLowerCase(Locale.ROOT) + "bits", bits);
            if (power > 0) {
                units.put(prefix.toLowerCase(Locale.ROOT) + "b", bytes);
                units.put(prefix + "bps", bits.per(Quantity.of(1, Time.SECOND)));
                units.put(prefix + "iB", new Quantity(Math.pow(1_024, power), 1, Map.of()));
            }
        }
        for (String rate : List.of("rps", "qps", "tps", "wps")) {
            units.put(rate, Quantity.of(1).per(Quantity.of(1, Time.SECOND)));
        }
        units.put("EB", new Quantity(1e18, 1, Map.of()));
        units.put("byte", new Quantity(1, 1, Map.of()));
        units.put("bytes", new Quantity(1, 1, Map.of()));
        return Map.copyOf(units);
    }
}
