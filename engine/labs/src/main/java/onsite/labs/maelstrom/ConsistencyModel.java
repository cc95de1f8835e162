package onsite.labs.maelstrom;

/// Transaction isolation levels, from weak to strong. Each includes those before it.
public enum ConsistencyModel {
    READ_UNCOMMITTED,
    READ_COMMITTED,
    SERIALIZABLE,
    STRICT_SERIALIZABLE;

    boolean includes(ConsistencyModel other) {
        return compareTo(other) >= 0;
    }
}
