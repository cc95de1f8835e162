package onsite.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Right programs get their verdict from `./onsite judge` whatever the user's settings are. This
/// needs no browser, but only this module has the built launcher.
final class OddMachineTest {
    /// The shell spells the folder's name, because this JVM's locale may not be able to.
    private static final String SETUP = """
            odd="$PWD/$(printf "Zo\\303\\253's \\346\\226\\207")"
            trap 'rm -rf "$odd"' EXIT
            mkdir "$odd" && cp "$root"/content/problems/two-sum/submissions/accepted/?olution.* "$odd"
            umask 077
            export LC_ALL=C ONSITE_HOME="$odd/home" _JAVA_OPTIONS=-Duser.language=tr
            judge() {
                JAVA_TOOL_OPTIONS="-XX:+UseG1GC \\"-Donsite.toolchains=$toolchains\\"" \\
                    "$root/onsite" judge --no-explain --problem two-sum "$odd/$1" || echo "FAILED with $?"
            }
            """;

    @TempDir
    private Path folder;

    private void assertAccepted(int times, String script) throws Exception {
        var builder = new ProcessBuilder("sh", "-ec", SETUP + script).redirectErrorStream(true);
        builder.environment().put("root", Path.of("../..").toRealPath().toString());
        builder.environment().put("toolchains", System.getProperty("onsite.toolchains"));
        Process process = builder.directory(folder.toFile()).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(said).doesNotContain("FAILED", "Picked up", "Exception", "complexity");
        assertThat(said.lines().filter(line -> line.startsWith("✓ Accepted")))
                .as(said)
                .hasSize(times);
    }

    @Test
    void theLocaleAndJavasOptionsHaveNoSay() throws Exception {
        assertAccepted(1, "judge solution.py");
    }

    @Test
    void aSuggestedCommandCanBePasted() throws Exception {
        assertAccepted(1, """
                export JDK_JAVA_OPTIONS="'-Donsite.toolchains=$toolchains'"
                cd "$root"
                said=$(./onsite start two-sum --lang python --dir "$odd/two-sum")
                cp "$odd/solution.py" "$odd/two-sum"
                eval "$(echo "$said" | sed -n 's/ judges it$/ --no-explain/p')"
                """);
    }

    @Test
    @Tag("long")
    void toolchainsAreBuiltInAnyFolderAndAgainWhenTheyAreDamaged() throws Exception {
        assertAccepted(8, """
                toolchains="$odd/toolchains"
                judge Solution.java; judge solution.py; judge solution.go
                for file in "$toolchains"/python-*/*.pyc "$ONSITE_HOME"/cache/tests/*.gz; do
                    test -f "$file"
                    printf xx | dd of="$file" conv=notrunc 2>/dev/null
                done
                rm "$toolchains"/go-*/std/runtime.a
                judge solution.py; judge solution.go
                truncate -s 100 "$toolchains"/python-*/*.pyc "$toolchains"/harness-*/harness.jar "$toolchains"/go-*/std/runtime.a
                judge Solution.java; judge solution.py; judge solution.go
                """);
    }
}
