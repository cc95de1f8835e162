package onsite.harness;

import org.jspecify.annotations.Nullable;

/// Invokes a method of a submission. Public, because generated classes implement it.
public interface MethodAccess {
    /// @throws Throwable whatever the submission throws
    @Nullable
    Object call(Object target, @Nullable Object[] arguments) throws Throwable;
}
