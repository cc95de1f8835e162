package onsite.simulation.design;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.YamlValue;
import onsite.exercise.KebabCaseEnum;

/// Reads one component.
///
/// @param isSketch whether the caller supplies speeds, hit rates and missing sizes
record ComponentReader(CallReader calls, boolean isSketch) {
    private static final String KEYS =
            "kind servers machines slots service queue blocking shed errors hits keys capacity skew"
                    + " expires coalesce misses calls choose balance effect price product assume simulated"
                    + " note tables shardKey topics " + DeploymentReader.KEYS;
    private static final String SETTINGS = "hits servers machines service queue errors";
    private static final int SERVERS_MAX = Component.SERVERS_MAX;

    /// Enough for a component that takes no time.
    private static final int SERVERS_IF_INSTANT = 1_000;

    private static final int KEYS_MAX = 1_000_000;

    Component read(String name, YamlValue value) {
        YamlMapping keys = YamlMapping.of(value, KEYS);
        Assumptions assumed = assumptions(keys);
        Optional<ComponentKind> kind = keys.read("kind", ComponentReader::kind)
                .or(() -> assumed.product().map(Product::kind));
        if (!keys.flag("simulated", true) || kind.equals(Optional.of(ComponentKind.OTHER))) {
            return unsimulated(name, keys);
        }
        Deployment deployment = DeploymentReader.read(keys, kind, assumed.product());
        int slots = keys.whole("slots", kind.map(ComponentKind::slots).orElse(1), 1, SERVERS_MAX);
        if (deployment instanceof Deployment.Machines && !isSketch && !keys.has("servers") && !keys.has("machines")) {
            value.mistake(name + " has no servers: write how many requests it serves at once: servers: 4");
        }
        if (keys.has("servers")) {
            keys.refuse("machines", "machines × slots is the number of servers: remove servers or machines");
        }
        Distribution service = keys.read(
                "service",
                kind.map(ComponentKind::service).orElse(Distribution.Constant.ZERO),
                UnitParser::distribution);
        if (!keys.has("service") && !keys.has("kind") && !keys.has("product") && !isSketch) {
            value.mistake(name + " has no service time: write one such as service: exponential 10ms");
        }
        Optional<CacheModel> cache =
                assumed.hits().<CacheModel>map(CacheModel.Hits::new).or(() -> cache(keys));
        if (keys.has("misses") && cache.isEmpty() && !isSketch) {
            value.mistake("misses needs hits: write the share of requests that hit: hits: 0.9");
        }
        return new Component(
                name,
                kind,
                size(keys, deployment, slots),
                slots,
                assumed.takes().<Distribution>map(Distribution.Exponential::new).orElse(service),
                keys.whole("queue", Component.UNLIMITED, 0, Component.UNLIMITED),
                keys.flag("blocking", false),
                keys.seconds("shed", Double.POSITIVE_INFINITY),
                keys.read("errors", 0.0, UnitParser::share),
                cache,
                steps(name, keys),
                calls.steps(name, keys.list("misses")),
                keys.read("effect", word -> word),
                keys.read("price", UnitParser::dollars).or(() -> kind.map(ComponentKind::dollars)),
                deployment,
                assumed);
    }

    private List<CallStep> steps(String name, YamlMapping keys) {
        List<CallStep> steps = new ArrayList<>(calls.steps(name, keys.list("calls")));
        keys.at("choose").flatMap(list -> calls.choose(name, list, false)).ifPresent(steps::add);
        keys.at("balance").flatMap(list -> calls.choose(name, list, true)).ifPresent(steps::add);
        return steps;
    }

    private Component unsimulated(String name, YamlMapping keys) {
        List<CallStep> steps = steps(name, keys);
        steps.addAll(calls.steps(name, keys.list("misses")));
        return Component.passThrough(name, ComponentKind.OTHER, SERVERS_IF_INSTANT, steps);
    }

    /// The number of servers. A managed service gets its own once the load is known.
    private static int size(YamlMapping keys, Deployment deployment, int slots) {
        return switch (deployment) {
            case Deployment.Machines _ -> servers(keys, slots, 1).orElse(1);
            case Deployment.Managed _ -> slots;
            case Deployment.Cluster cluster ->
                Math.clamp(cluster.shards() * (1L + cluster.replicas()) * slots, 1, SERVERS_MAX);
            case Deployment.Scheduled _ -> SERVERS_IF_INSTANT;
        };
    }

    /// Any product may be named, but Onsite has to know it to tell its kind.
    private static Assumptions assumptions(YamlMapping keys) {
        Optional<Product> product = keys.read("product", name -> name).flatMap(Product::in);
        if (product.isEmpty() && !keys.has("kind")) {
            keys.refuse("product", "Onsite doesn't know this product: add its kind, such as kind: database");
        }
        YamlMapping assumed = keys.at("assume")
                .map(value -> YamlMapping.of(value, "takes hits"))
                .orElse(new YamlMapping(Map.of()));
        return new Assumptions(
                product, assumed.read("takes", UnitParser::seconds), assumed.read("hits", UnitParser::share));
    }

    private static Optional<Integer> servers(YamlMapping keys, int slots, int least) {
        return keys.read("servers", text -> UnitParser.whole(text, least, SERVERS_MAX))
                .or(() -> keys.read("machines", text -> slots * UnitParser.whole(text, least, SERVERS_MAX / slots)));
    }

    private static ComponentKind kind(String word) {
        List<String> known = KebabCaseEnum.ids(ComponentKind.class);
        return KebabCaseEnum.of(ComponentKind.class, word)
                .orElseThrow(() -> new IllegalArgumentException(
                        "kind must be " + ErrorText.either(known) + ", not " + ErrorText.quoted(word)
                                + Product.of(word)
                                        .map(product -> ": write product: " + product.id())
                                        .orElse("")));
    }

    private static Optional<CacheModel> cache(YamlMapping keys) {
        if (!keys.has("keys")) {
            for (String key : List.of("capacity", "skew", "expires", "coalesce")) {
                keys.refuse(key, key + " needs keys: write how many there are: keys: 100000");
            }
            return keys.read("hits", UnitParser::share).map(CacheModel.Hits::new);
        }
        keys.refuse("hits", "keys already determines the hit rate: remove hits or keys");
        int count = keys.whole("keys", 1, 1, KEYS_MAX);
        return Optional.of(new CacheModel.Keys(
                count,
                keys.whole("capacity", count, 1, count),
                keys.read("skew", 1.0, UnitParser::number),
                keys.seconds("expires", Double.POSITIVE_INFINITY),
                keys.flag("coalesce", false)));
    }

    /// Parses the settings that an event changes.
    static ComponentOverrides settings(YamlValue value, Component component) {
        YamlMapping keys = YamlMapping.of(value, SETTINGS);
        if (keys.has("hits") && component.cache().isEmpty()) {
            value.mistake(component.name() + " isn't a cache: change something other than hits");
        }
        return new ComponentOverrides(
                keys.read("hits", UnitParser::share),
                servers(keys, component.slots(), 0),
                keys.read("service", UnitParser::distribution),
                keys.read("queue", text -> UnitParser.whole(text, 0, Component.UNLIMITED)),
                keys.read("errors", UnitParser::share));
    }

    /// Such as `hits: 0, queue: 10`.
    static String words(YamlValue value) {
        List<String> words = new ArrayList<>();
        value.entries()
                .ifPresent(values -> values.forEach(
                        (key, each) -> words.add(key + ": " + each.text().orElse(""))));
        return String.join(", ", words);
    }
}
