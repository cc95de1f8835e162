package onsite.app.platform.drawing;

import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;
import onsite.systemdesign.drawing.PartType;

/// A setting in a part's inspector. The form field has the name of its key.
public enum PartField {
    MACHINES("machines", "Machines", "", ""),
    SERVERS("servers", "Servers", "", ""),
    SHARDS("shards", "Shards", "", ""),
    REPLICAS("replicas", "Replicas each", "", ""),
    HOT("hot", "Hot key", "0%", "%"),
    HEADROOM("headroom", "Headroom", "default", "x"),
    EVERY("every", "Runs every", "1m", ""),
    JOBS("jobs", "Jobs per run", "1", ""),
    SERVICE("service", "Service time", "", ""),
    QUEUE("queue", "Queue limit", "", ""),
    HITS("hits", "Hit rate", "", "%"),
    ASSUMED_TIME("assume.takes", "Takes", "default", "ms"),
    ASSUMED_HITS("assume.hits", "Hit rate", "default", "%"),
    TABLES("tables", "Tables", "", ""),
    SHARD_KEY("shardKey", "Shard key", "", ""),
    TOPICS("topics", "Topics", "", ""),
    NOTE("note", "Note", "", "");

    private final String key;
    private final String label;
    private final String placeholder;
    private final String unit;

    /// @param unit of a bare number; may be empty
    PartField(String key, String label, String placeholder, String unit) {
        this.key = key;
        this.label = label;
        this.placeholder = placeholder;
        this.unit = unit;
    }

    public String key() {
        return key;
    }

    public String label() {
        return label;
    }

    public String placeholder() {
        return placeholder;
    }

    public boolean isMultiline() {
        return this == TABLES || this == TOPICS || this == NOTE;
    }

    public boolean isCount() {
        return this == MACHINES || this == SERVERS || this == SHARDS || this == REPLICAS || this == JOBS;
    }

    /// In characters.
    public int size() {
        return this == SERVICE || this == SHARD_KEY ? 14 : 6;
    }

    /// Reads `1,200` machines as 1200, and a hit rate of `95` as 95%.
    String read(String typed) {
        if (isCount()) {
            return typed.replaceAll(",(?=\\d{3})", "");
        }
        if (!typed.matches("\\d*\\.?\\d+")) {
            return typed;
        }
        boolean isFraction = unit.equals("%") && Double.parseDouble(typed) <= 1 && (this != HOT || !typed.equals("1"));
        return isFraction ? typed : typed + unit;
    }

    boolean appliesTo(Shape part, boolean isSketch) {
        PartType type = part.type();
        ComponentKind kind = type.kind();
        boolean hasMachines = type.hasCapacity() && !part.isManaged();
        return switch (this) {
            case MACHINES -> hasMachines && !part.isCluster() && !part.has("servers");
            case SERVERS, SERVICE, QUEUE, HITS -> part.has(key) && (!isSketch || this == SERVERS);
            case SHARDS, REPLICAS -> hasMachines && (type.canBeSharded() || part.isCluster());
            case HOT -> part.isCluster() || part.has(key);
            case HEADROOM -> part.isManaged();
            case EVERY, JOBS -> kind == ComponentKind.SCHEDULER;
            case ASSUMED_TIME ->
                part.isSimulated() && kind != ComponentKind.SCHEDULER && !SERVICE.appliesTo(part, isSketch);
            case ASSUMED_HITS -> type.isCache() && (isSketch || !(part.has("hits") || part.has("keys")));
            case TABLES -> part.has(key) || type.canBeSharded();
            case SHARD_KEY -> part.has(key) || type.canBeSharded() || kind == ComponentKind.QUEUE;
            case TOPICS -> part.has(key) || kind == ComponentKind.QUEUE;
            case NOTE -> true;
        };
    }
}
