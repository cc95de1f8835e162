package onsite.labs.rules.growingcache;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.labs.rules.growingcache.CacheAdmin.Inventory;
import onsite.labs.rules.toolkit.NetworkFaultBursts;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedNetwork;
import onsite.labs.world.SimulatedRun;

/// Checks the key distribution for [CacheRebalancingRules], at each of the admin's snapshots.
record CachePlacementChecker(SimulatedRun run, CacheAdmin admin) {
    /// With fewer keys, the distribution is too noisy to check.
    static final int MANY_KEYS = 1_000;

    static CachePlacementChecker of(SimulatedRun run) {
        return new CachePlacementChecker(run, run.service(CacheAdmin.NAME, CacheAdmin.class));
    }

    Optional<RuleViolation> wrong() {
        List<Inventory> all = admin.inventories();
        for (int i = 0; i < all.size(); i++) {
            Inventory now = all.get(i);
            Optional<String> silent = run.servers().stream()
                    .filter(it -> !now.keys().containsKey(it))
                    .findFirst();
            if (silent.isPresent()) {
                return RuleViolation.at(now.at() + NetworkFaultBursts.LENGTH)
                        .because(silent.get() + " doesn't tell admin which keys it has.");
            }
            Inventory before = all.get(Math.max(0, i - 1));
            String when = now.afterJoin()
                    ? "Three seconds after %s joined, ".formatted(now.members().getLast())
                    : "";
            Optional<String> wrong = misplaced(now)
                    .map(it -> when + it)
                    .or(() -> restless(before, now))
                    .or(() -> uneven(now));
            if (wrong.isPresent()) {
                return RuleViolation.at(now.at() + 2 * SimulatedNetwork.MILLISECONDS)
                        .because(wrong.get());
            }
        }
        return Optional.empty();
    }

    /// Checks that each stored key is on exactly one member of the cache.
    private Optional<String> misplaced(Inventory inventory) {
        List<CompletedRequest> confirmed =
                run.answers(it -> it.is(CacheRebalancingStoryGenerator.PUT) && it.isOk() && it.end() < inventory.at());
        Stream<String> put = confirmed.stream().map(CacheResponseChecker::key);
        for (String key : Stream.concat(put, admin.loaded().stream()).toList()) {
            List<String> holders = run.servers().stream()
                    .filter(it -> keys(inventory, it).contains(key))
                    .toList();
            if (holders.isEmpty()) {
                return Optional.of(key + " isn't on any server.");
            }
            if (holders.size() > 1) {
                return Optional.of("%s is on both %s and %s.".formatted(key, holders.get(0), holders.get(1)));
            }
            if (!inventory.members().contains(holders.getFirst())) {
                return Optional.of("%s is on %s, which hasn't joined yet.".formatted(key, holders.getFirst()));
            }
        }
        return Optional.empty();
    }

    private Optional<String> restless(Inventory before, Inventory now) {
        if (!now.afterJoin() || admin.loaded().size() != MANY_KEYS) {
            return Optional.empty();
        }
        long moved = moved(before, now);
        return moved > most(now)
                ? Optional.of("When %s joins, %d of 1,000 keys move. The limit is %d."
                        .formatted(now.members().getLast(), moved, most(now)))
                : Optional.empty();
    }

    private Optional<String> uneven(Inventory inventory) {
        if (admin.loaded().size() != MANY_KEYS) {
            return Optional.empty();
        }
        int servers = inventory.members().size();
        int fewest = Math.ceilDiv(MANY_KEYS, 2 * servers);
        return inventory.members().stream()
                .filter(it -> share(inventory, it) < fewest || share(inventory, it) > most(inventory))
                .findFirst()
                .map(it -> "%s has %d of the 1,000 keys. With %d servers, it should have %d to %d."
                        .formatted(it, share(inventory, it), servers, fewest, most(inventory)));
    }

    /// One and a half times the average.
    private static int most(Inventory inventory) {
        return MANY_KEYS * 3 / (2 * inventory.members().size());
    }

    /// How many of the loaded keys the server has.
    long share(Inventory inventory, String server) {
        return keys(inventory, server).stream().filter(admin.loaded()::contains).count();
    }

    /// Counts the loaded keys that moved to another server.
    long moved(Inventory before, Inventory now) {
        Map<String, String> from = holders(before);
        Map<String, String> to = holders(now);
        return admin.loaded().stream()
                .filter(key -> !Objects.equals(from.get(key), to.get(key)))
                .count();
    }

    private static Map<String, String> holders(Inventory inventory) {
        var holders = new HashMap<String, String>();
        inventory.keys().forEach((server, keys) -> keys.forEach(key -> holders.put(key, server)));
        return holders;
    }

    private static Set<String> keys(Inventory inventory, String server) {
        return inventory.keys().getOrDefault(server, Set.of());
    }
}
