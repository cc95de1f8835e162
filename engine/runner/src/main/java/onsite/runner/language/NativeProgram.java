package onsite.runner.language;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.runner.sandbox.BuildFolder;
import onsite.runner.sandbox.Sandbox;
import onsite.runner.sandbox.SandboxSpec;
import onsite.runner.sandbox.SandboxSpec.Mount;
import onsite.runner.sandbox.SandboxedProcess;

/// A submission that was compiled to an executable file, with its signature built in.
///
/// @param folder from [SandboxedCompiler]
/// @param libraries the host files that it needs
/// @param runtimeBytes the memory that its runtime uses
public record NativeProgram(
        Sandbox sandbox,
        Path folder,
        Signature signature,
        List<Mount> libraries,
        long runtimeBytes,
        Function<Limits, Map<String, String>> environment)
        implements Program {
    private static final Path PROGRAM = Path.of("/program");

    @Override
    public SandboxedProcess start(Limits limits) throws IOException {
        var mounts = new ArrayList<>(libraries);
        mounts.add(new Mount(folder.resolve("out/program"), PROGRAM));
        var variables = new HashMap<>(environment.apply(limits));
        variables.put("ONSITE_PROGRAM", PROGRAM.toString());
        return sandbox.start(new SandboxSpec(
                List.of(PROGRAM.toString()),
                mounts,
                Optional.empty(),
                variables,
                limits.memoryBytes() + runtimeBytes,
                limits.processes(),
                1 << 20,
                1 << 20));
    }

    @Override
    public String header(String nonce) {
        return nonce + "\n";
    }

    @Override
    public void close() {
        BuildFolder.discard(folder);
    }
}
