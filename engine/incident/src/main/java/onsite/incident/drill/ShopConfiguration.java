package onsite.incident.drill;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The shop's current settings and feature flags. Thread-safe.
public final class ShopConfiguration {
    /// Keyed by setting and service or server, such as `key of orders-2`.
    private final Map<String, Integer> values = new HashMap<>();

    private final Map<String, Boolean> switches = new HashMap<>();

    public ShopConfiguration(List<OperatorAction> actions) {
        actions.forEach(this::apply);
    }

    /// Applies a setting or flag change, and ignores other actions. A service-wide value replaces per-server
    /// overrides.
    public synchronized void apply(OperatorAction action) {
        switch (action.verb()) {
            case SET -> {
                values.keySet().removeIf(key -> key.startsWith(action.target() + "-"));
                values.put(action.target(), action.value());
            }
            case SWITCH_ON, SWITCH_OFF -> switches.put(action.target(), action.verb() == ActionType.SWITCH_ON);
            default -> {}
        }
    }

    /// @param place a service that has this setting, or one of its servers
    public synchronized int value(ShopSetting setting, String place) {
        ShopService service = ShopService.of(place);
        int usual = Objects.requireNonNull(setting.defaults().get(service));
        int shared = values.getOrDefault(setting.id() + " of " + service.id(), usual);
        return values.getOrDefault(setting.id() + " of " + place, shared);
    }

    /// All settings of a service or server.
    public Map<ShopSetting, Integer> of(String place) {
        var all = new EnumMap<ShopSetting, Integer>(ShopSetting.class);
        for (ShopSetting setting : ShopSetting.values()) {
            if (setting.defaults().containsKey(ShopService.of(place))) {
                all.put(setting, value(setting, place));
            }
        }
        return all;
    }

    public synchronized boolean isOn(FeatureFlag feature) {
        return switches.getOrDefault(feature.id(), feature.isUsuallyOn());
    }
}
