package onsite.workshop.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Chooses the best sandbox that this machine has.
public final class SandboxSelector {
    private SandboxSelector() {}

    /// @param scratch the judge's own folder
    /// @param complaints receives a sentence for each missing protection
    public static Sandbox open(Path scratch, SharedLibraries libraries, List<String> complaints) throws IOException {
        if (System.getProperty("os.name").equals("Linux")) {
            Optional<Bubblewrap> bubblewrap = Bubblewrap.open(scratch, libraries, complaints);
            if (bubblewrap.isPresent()) {
                return bubblewrap.get();
            }
        } else {
            complaints.add("sandboxes need Linux: submissions run as ordinary processes under your account");
        }
        return new UnsandboxedProcesses();
    }
}
