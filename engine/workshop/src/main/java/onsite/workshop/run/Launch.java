package onsite.workshop.run;

import java.util.List;
import java.util.Optional;
import onsite.workshop.language.StandardProgram;
import onsite.workshop.sandbox.Confinement.Mount;

/// The parameters for starting a standard-input program.
///
/// @param arguments appended to the program's own
/// @param mounts in addition to the program's own
/// @param feedback the folder for its reports, which are returned in [StandardRun#feedback()]; empty for none
public record Launch(
        StandardProgram program,
        List<String> arguments,
        List<Mount> mounts,
        Optional<String> feedback,
        Allowance allowance) {
    public Launch {
        arguments = List.copyOf(arguments);
        mounts = List.copyOf(mounts);
    }
}
