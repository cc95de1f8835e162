package onsite.incident.live;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.ShopService;
import onsite.incident.drill.ShopSetting;

/// The status of one server process of the shop.
///
/// @param name such as `orders-2`
public record ServerStatus(
        String name, ShopService service, int release, State state, Map<ShopSetting, Integer> settings) {
    public ServerStatus {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    public enum State {
        SERVING,
        /// Running, but removed from the load balancer.
        TAKEN_OUT,
        STARTING,
        /// Crashed, and restarts in ten seconds; or killed.
        DOWN
    }

    public Evidence evidence() {
        List<Evidence.Fact> facts = settings.entrySet().stream()
                .map(each -> new Evidence.Fact(each.getKey().id() + "=" + each.getValue() + ";", each.getValue()))
                .toList();
        return new Evidence(Evidence.Kind.SETTINGS, name, "", "The settings of " + name, facts);
    }
}
