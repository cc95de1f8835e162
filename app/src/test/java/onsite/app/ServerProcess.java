package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import onsite.runner.ProgramRunner;

/// `onsite serve` in a process of its own.
public record ServerProcess(Process process, String address) implements AutoCloseable {

    /// Waits until it prints its address.
    ///
    /// @param wrapper a command that runs the one behind it, such as `unshare`; may be empty
    public static ServerProcess start(Path home, List<String> wrapper) throws IOException {
        return start(home, wrapper, List.of());
    }

    /// @param options for the JVM; they override the usual ones
    public static ServerProcess start(Path home, List<String> wrapper, List<String> options) throws IOException {
        var builder = command(home, wrapper, options, "serve", "--port", "0");
        Process process = builder.start();
        BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
        String line = out.readLine();
        assertThat(line).startsWith("Onsite is at http://127.0.0.1:");
        return new ServerProcess(process, line.split(" ")[3]);
    }

    public static ProcessBuilder command(Path home, List<String> wrapper, List<String> options, String... words) {
        List<String> command = new ArrayList<>(wrapper);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        // As the launcher does without its class cache.
        command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
        command.addAll(List.of("-XX:MetaspaceSize=128m", "-Xlog:disable"));
        command.add("--enable-native-access=ALL-UNNAMED");
        command.add("-Donsite.content=" + TestContent.FEW);
        command.add("-Donsite.snapshot=" + TestContent.snapshotOf(TestContent.FEW));
        command.add("-Donsite.toolchains=" + System.getProperty("onsite.toolchains"));
        command.add("-Donsite.generated=" + System.getProperty("onsite.generated"));
        command.add("-D" + ProgramRunner.LAZY + "=" + ProgramRunner.isLazy());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(options);
        command.add("onsite.app.Main");
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("ONSITE_HOME", home.toString());
        return builder;
    }

    /// Kills it without a warning, unless it has ended.
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
