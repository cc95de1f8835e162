package onsite.runner.python;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import onsite.runner.language.InstallAdvice;
import onsite.runner.language.VersionQueries;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PythonInterpreterTest {
    @TempDir
    private Path folder;

    private void install(String path, String version) throws IOException {
        Path program = folder.resolve(path);
        Files.createDirectories(program.resolveSibling(""));
        Files.writeString(program, "#!/bin/sh\nprintf '%s\\n' " + version + " \"$0\" /library cafe\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
    }

    private List<PythonInterpreter> search() {
        return PythonInterpreter.search(
                        name -> Stream.of("apple", "brew")
                                .map(bin -> folder.resolve(bin).resolve(name))
                                .filter(Files::exists)
                                .toList(),
                        new VersionQueries())
                .toList();
    }

    private PythonInterpreter firstRecent() {
        return search().stream().filter(PythonInterpreter::isRecent).findFirst().orElseThrow();
    }

    @Test
    void aRecentPythonIsFoundBehindAnOldOneAndUnderItsVersionedName() throws IOException {
        install("apple/python3", "3.9.6");
        assertThat(search()).noneMatch(PythonInterpreter::isRecent);
        assertThat(PythonInterpreter.advice(search()))
                .endsWith("(found, but too old: Python 3.9.6 at " + folder.resolve("apple/python3") + ")");

        install("brew/python3.11", "3.11.2");
        install("brew/python3.12", "3.12.7");
        assertThat(firstRecent().version()).isEqualTo("3.12.7");

        install("brew/python3", "3.10.1");
        assertThat(firstRecent().version()).isEqualTo("3.10.1");
    }

    @Test
    void theAdviceNamesThisMachinesPackageManager() {
        assertThat(InstallAdvice.GO.install("Go", "brew"::equals)).isEqualTo("install Go, such as: brew install go");
        assertThat(InstallAdvice.GO.install("Go", "apt-get"::equals)).endsWith("apt-get install golang-go");
        assertThat(InstallAdvice.GO.install("Go", _ -> false)).isEqualTo("install Go");
    }
}
