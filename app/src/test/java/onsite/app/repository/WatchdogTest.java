package onsite.app.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WatchdogTest {
    private static final String STUCK = """
            import java.util.concurrent.Semaphore;
            import org.junit.jupiter.api.*;
            import org.junit.platform.engine.discovery.DiscoverySelectors;
            import org.junit.platform.launcher.core.*;

            class Stuck {
                @TestFactory
                DynamicTest factory() {
                    return DynamicTest.dynamicTest("waits", () -> new Semaphore(0).acquireUninterruptibly());
                }

                void main() {
                    LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClass(Stuck.class)).build());
                }
            }
            """;

    @Test
    void aDynamicTestThatIgnoresInterruptsFailsWithItsNameAndItsStack(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dwatchdog.seconds=8",
                        "-Dtest.reports=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Files.writeString(folder.resolve("Stuck.java"), STUCK).toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        assertThat(process.waitFor()).isEqualTo(1);
        assertThat(folder.resolve("hung-" + process.pid() + ".txt"))
                .as(Files.readString(output))
                .content()
                .startsWith("failed, because it hung for 8 s: Stuck > factory() > waits")
                .contains("acquireUninterruptibly", "Stuck.java:9");
    }
}
