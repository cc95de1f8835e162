package onsite.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.text.AtomicFile;

/// The address of the group's server that last started with a data folder. `invite` puts it in its links.
record GroupAddressFile(DataFolder home) {
    void write(String address) throws IOException {
        AtomicFile.write(file(), address);
    }

    /// Empty if no group's server has used this folder.
    Optional<String> read() {
        try {
            return Optional.of(Files.readString(file()).strip()).filter(address -> !address.isEmpty());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Path file() {
        return home.directory().resolve("group-address.txt");
    }
}
