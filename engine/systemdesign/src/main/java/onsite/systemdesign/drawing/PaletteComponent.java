package onsite.systemdesign.drawing;

import onsite.exercise.KebabCaseEnum;
import onsite.simulation.design.ComponentKind;

/// A component in the diagram editor's palette. Its [ComponentKind] determines its speed and price.
public enum PaletteComponent implements KebabCaseEnum {
    LOAD_BALANCER("Load balancer", "balancer", ComponentKind.BALANCER),
    CDN("CDN", "cdn", ComponentKind.CDN),
    GATEWAY("API gateway", "gateway", ComponentKind.SERVICE),
    RATE_LIMITER("Rate limiter", "rate-limiter", ComponentKind.SERVICE),
    SERVICE("Service", "service", ComponentKind.SERVICE),
    CACHE("Cache", "cache", ComponentKind.CACHE),
    MEMORY("In-process cache", "memory", ComponentKind.MEMORY),
    DATABASE("SQL database", "database", ComponentKind.DATABASE),
    REPLICAS("Read replicas", "replicas", ComponentKind.DATABASE),
    KEY_VALUE_STORE("Key-value store", "store", ComponentKind.DATABASE),
    QUEUE("Queue", "queue", ComponentKind.QUEUE),
    WORKERS("Workers", "workers", ComponentKind.WORKER),
    PUB_SUB("Pub/sub", "topic", ComponentKind.QUEUE),
    OBJECT_STORAGE("Object storage", "files", ComponentKind.STORAGE),
    SEARCH_INDEX("Search index", "search", ComponentKind.INDEX),
    MODEL_SERVER("Model server", "model", ComponentKind.MODEL),
    WEBSOCKET_GATEWAY("WebSocket gateway", "sockets", ComponentKind.SOCKETS),
    EXTERNAL("External service", "external", ComponentKind.EXTERNAL),
    SCHEDULER("Scheduled job", "scheduler", ComponentKind.SCHEDULER),
    OTHER("Something else", "other", ComponentKind.OTHER);

    private final String label;
    private final String component;
    private final ComponentKind kind;

    /// @param component the default name in the YAML
    PaletteComponent(String label, String component, ComponentKind kind) {
        this.label = label;
        this.component = component;
        this.kind = kind;
    }

    public String label() {
        return label;
    }

    public ComponentKind kind() {
        return kind;
    }

    String component() {
        return component;
    }

    /// Whether callers usually don't wait for it.
    boolean isAsynchronous() {
        return kind == ComponentKind.QUEUE || kind == ComponentKind.WORKER;
    }
}
