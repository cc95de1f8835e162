package onsite.app.platform.submissions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.catalog.file.TextResource;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.RunLimits;

/// Finds the first syntax error of each Python file, in the sandbox, for any type of exercise.
final class PythonSyntaxCheck {
    private static final RunLimits LIMITS =
            new RunLimits(Duration.ofSeconds(2), Duration.ofSeconds(10), 128L << 20, 1 << 20, 4);

    private PythonSyntaxCheck() {}

    static List<CompilerMessage> errors(ExecutionSlot slot, Map<String, String> files)
            throws IOException, InterruptedException {
        var script = new TreeMap<>(Map.of("main.py", TextResource.read(PythonSyntaxCheck.class, "syntax.py")));
        if (!(slot.languages().of(Language.PYTHON).build(script, Optional.empty(), LIMITS.memoryBytes())
                instanceof Compilation.Done<StdioProgram>(StdioProgram parser))) {
            throw new IOException("syntax.py can't be started");
        }
        var sources = new TreeMap<>(files);
        sources.keySet().removeIf(name -> !name.endsWith(".py"));
        byte[] input = sources.entrySet().stream()
                .map(file -> file.getKey() + "\0" + file.getValue().replace('\0', ' ') + "\0")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
        try (parser) {
            return slot.runner()
                    .run(new LaunchSpec(parser, LIMITS), in -> in.write(input))
                    .output()
                    .text()
                    .lines()
                    .map(line -> line.split("\t", 4))
                    .filter(parts -> parts.length == 4)
                    .map(parts -> new CompilerMessage(
                            parts[0], Integer.parseInt(parts[1]), Integer.parseInt(parts[2]), true, parts[3]))
                    .toList();
        }
    }
}
