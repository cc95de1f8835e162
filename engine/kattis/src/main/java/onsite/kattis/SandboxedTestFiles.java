package onsite.kattis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import onsite.runner.ExecutionSlot;
import onsite.runner.sandbox.BuildFolder;

/// Temporary copies of a test's input and answer that the sandbox user can read, deleted on close. A validator sees
/// nothing else of the package.
record SandboxedTestFiles(Path folder, Path input, Path answer) implements AutoCloseable {
    static SandboxedTestFiles of(KattisTestCase test, ExecutionSlot slot) throws IOException {
        Path folder = Files.createTempDirectory(BuildFolder.open(slot.cache()), "test");
        folder.toFile().setExecutable(true, false);
        return new SandboxedTestFiles(
                folder, copy(test.input(), folder.resolve("test.in")), copy(test.answer(), folder.resolve("test.ans")));
    }

    private static Path copy(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING, LinkOption.NOFOLLOW_LINKS);
        to.toFile().setReadable(true, false);
        return to;
    }

    @Override
    public void close() throws IOException {
        BuildFolder.delete(folder);
    }
}
