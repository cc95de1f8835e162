package onsite.concurrency.inside;

/// A memory location: a field, an array element, or a whole object. Owners are compared by identity.
///
/// @param owner the class's name for a static field
/// @param part the field's name, the element's index, or empty
record MemoryLocation(Object owner, String part) {
    @Override
    @SuppressWarnings("ReferenceEquality") // the same object, not an equal one
    public boolean equals(Object other) {
        return other instanceof MemoryLocation(Object its, String name) && its == owner && name.equals(part);
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(owner) * 31 + part.hashCode();
    }
}
