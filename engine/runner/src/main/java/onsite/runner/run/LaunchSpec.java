package onsite.runner.run;

import java.util.List;
import java.util.Optional;
import onsite.runner.language.StdioProgram;
import onsite.runner.sandbox.SandboxSpec.Mount;

/// The parameters for starting a standard-input program.
///
/// @param arguments appended to the program's own
/// @param mounts in addition to the program's own
/// @param feedback the folder for its reports, which are returned in [StdioRun#feedback()]; empty for none
public record LaunchSpec(
        StdioProgram program,
        List<String> arguments,
        List<Mount> mounts,
        Optional<String> feedback,
        RunLimits allowance) {
    public LaunchSpec {
        arguments = List.copyOf(arguments);
        mounts = List.copyOf(mounts);
    }

    /// Without further arguments, mounts or feedback.
    public LaunchSpec(StdioProgram program, RunLimits allowance) {
        this(program, List.of(), List.of(), Optional.empty(), allowance);
    }
}
