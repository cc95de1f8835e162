package onsite.incident.live;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.Service;
import onsite.incident.drill.Setting;

/// A process of the shop.
///
/// @param name such as `orders-2`
public record Server(String name, Service service, int release, State state, Map<Setting, Integer> settings) {
    public Server {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    public enum State {
        SERVING,
        /// It runs, but gets no requests.
        TAKEN_OUT,
        STARTING,
        /// It crashed, and starts again in ten seconds; or it was killed.
        DOWN
    }

    public Evidence evidence() {
        List<Evidence.Fact> facts = settings.entrySet().stream()
                .map(each -> new Evidence.Fact(each.getKey().word() + "=" + each.getValue() + ";", each.getValue()))
                .toList();
        return new Evidence(Evidence.Kind.SETTINGS, name, "", "The settings of " + name, facts);
    }
}
