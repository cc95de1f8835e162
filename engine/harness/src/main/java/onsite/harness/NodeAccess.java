package onsite.harness;

import org.jspecify.annotations.Nullable;

/// Creates, reads and links a submission's nodes of one type. Public, because generated classes implement it.
public interface NodeAccess {
    Object make(int val);

    int value(Object node);

    /// @param i 0 for `next`, `left` or `neighbors`, 1 for `right` or `random`
    @Nullable
    Object link(Object node, int i);

    void link(Object node, int i, @Nullable Object target);
}
