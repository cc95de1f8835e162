package onsite.workshop.sandbox;

import java.io.IOException;

/// Creates a resource group for each process.
interface ResourceGroupFactory extends AutoCloseable {
    ResourceGroup create(long memoryBytes, int processes) throws IOException;

    /// `cgroup1`, `cgroup2` or `rlimits`.
    String name();

    @Override
    void close();
}
