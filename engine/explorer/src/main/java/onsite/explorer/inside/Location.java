package onsite.explorer.inside;

/// A field of an object, an element of an array, or a whole object. Two are equal if they are the
/// same place in memory.
///
/// @param owner the class's name for a static field
/// @param part the field's name, the element's index, or nothing
record Location(Object owner, String part) {
    @Override
    @SuppressWarnings("ReferenceEquality") // the same object, not an equal one
    public boolean equals(Object other) {
        return other instanceof Location(Object its, String name) && its == owner && name.equals(part);
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(owner) * 31 + part.hashCode();
    }
}
