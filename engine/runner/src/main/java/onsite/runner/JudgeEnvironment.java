package onsite.runner;

import java.util.List;
import onsite.runner.language.Toolchain;

/// The sandbox and toolchains available on this machine.
///
/// @param sandbox such as `bubblewrap+cgroup1`
/// @param isolates whether it's safe to run untrusted code
/// @param warnings a sentence for each degraded capability
public record JudgeEnvironment(String sandbox, boolean isolates, List<Toolchain> toolchains, List<String> warnings) {
    public JudgeEnvironment {
        toolchains = List.copyOf(toolchains);
        warnings = List.copyOf(warnings);
    }
}
