package onsite.design;

import onsite.exercise.Identified;
import onsite.simulation.design.Kind;

/// A component in the diagram editor's palette. Its [Kind] determines its speed and price.
public enum Part implements Identified {
    LOAD_BALANCER("Load balancer", "balancer", Kind.BALANCER),
    CDN("CDN", "cdn", Kind.CDN),
    GATEWAY("API gateway", "gateway", Kind.SERVICE),
    RATE_LIMITER("Rate limiter", "rate-limiter", Kind.SERVICE),
    SERVICE("Service", "service", Kind.SERVICE),
    CACHE("Cache", "cache", Kind.CACHE),
    MEMORY("In-process cache", "memory", Kind.MEMORY),
    DATABASE("SQL database", "database", Kind.DATABASE),
    REPLICAS("Read replicas", "replicas", Kind.DATABASE),
    KEY_VALUE_STORE("Key-value store", "store", Kind.DATABASE),
    QUEUE("Queue", "queue", Kind.QUEUE),
    WORKERS("Workers", "workers", Kind.WORKER),
    PUB_SUB("Pub/sub", "topic", Kind.QUEUE),
    OBJECT_STORAGE("Object storage", "files", Kind.STORAGE),
    SEARCH_INDEX("Search index", "search", Kind.INDEX),
    WEBSOCKET_GATEWAY("WebSocket gateway", "sockets", Kind.SOCKETS),
    EXTERNAL("External service", "external", Kind.EXTERNAL);

    private final String label;
    private final String component;
    private final Kind kind;

    /// @param component the default name in the YAML
    Part(String label, String component, Kind kind) {
        this.label = label;
        this.component = component;
        this.kind = kind;
    }

    public String label() {
        return label;
    }

    public Kind kind() {
        return kind;
    }

    String component() {
        return component;
    }

    /// @param isSketch whether it's for an interview, which sets hit rates and the size of free components itself
    String settings(boolean isSketch) {
        boolean isFree = kind.dollars() == 0;
        return "kind: "
                + kind.word()
                + (isFree ? isSketch ? "" : ", servers: 1000" : ", machines: 1")
                + (Speeds.isCache(kind) && !isSketch ? ", hits: 0.9" : "");
    }

    /// Whether callers usually don't wait for it.
    boolean isAsynchronous() {
        return kind == Kind.QUEUE || kind == Kind.WORKER;
    }
}
