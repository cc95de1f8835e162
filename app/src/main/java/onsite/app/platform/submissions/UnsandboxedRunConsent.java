package onsite.app.platform.submissions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.text.BadInputException;

/// The user's permission to run code without a sandbox. It's a file in the data folder, so the server and the command
/// line share it. It has no effect where the sandbox works.
///
/// @param home only called if there is no sandbox
/// @param counts false on a group's server, which never runs code without a sandbox
public record UnsandboxedRunConsent(Supplier<DataFolder> home, Map<String, String> environment, boolean counts) {
    /// `yes` allows it for one process, and isn't remembered.
    public static final String VARIABLE = "ONSITE_WITHOUT_SANDBOX";

    public UnsandboxedRunConsent(Supplier<DataFolder> home, Map<String, String> environment) {
        this(home, environment, true);
    }

    public boolean isGiven() {
        return counts && (isGivenByVariable() || Files.exists(file()));
    }

    public boolean isGivenByVariable() {
        return "yes".equals(environment.get(VARIABLE));
    }

    public void give() {
        try {
            Files.writeString(
                    file(),
                    "You've allowed Onsite to run code without a sandbox. Delete this file to be asked again.\n");
        } catch (IOException e) {
            throw new BadInputException("Onsite can't save your answer in " + file() + ".", e);
        }
    }

    public void withdraw() {
        try {
            Files.deleteIfExists(file());
        } catch (IOException e) {
            throw new BadInputException("Onsite can't delete " + file() + ".", e);
        }
    }

    private Path file() {
        return home.get().directory().resolve("without-sandbox");
    }
}
