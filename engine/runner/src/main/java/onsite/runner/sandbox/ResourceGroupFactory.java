package onsite.runner.sandbox;

import java.io.IOException;
import java.util.Optional;

/// Creates a resource group for each process.
interface ResourceGroupFactory extends AutoCloseable {
    /// @return empty if this process can't create cgroups
    static Optional<ResourceGroupFactory> cgroups() {
        if (SandboxSelector.skipsCgroups()) {
            return Optional.empty();
        }
        return CgroupV2.open().<ResourceGroupFactory>map(groups -> groups).or(CgroupV1::open);
    }

    ResourceGroup create(long memoryBytes, int processes) throws IOException;

    /// `cgroup1`, `cgroup2` or `rlimits`.
    String name();

    @Override
    void close();
}
