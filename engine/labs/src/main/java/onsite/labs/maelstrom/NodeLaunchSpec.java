package onsite.labs.maelstrom;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import onsite.runner.sandbox.ExecutableFinder;

/// The command that starts a node.
///
/// @param program an executable file, as an absolute path
/// @param folder the working directory
public record NodeLaunchSpec(Path program, List<String> arguments, Path folder) {
    public NodeLaunchSpec {
        arguments = List.copyOf(arguments);
    }

    /// @param bin a file, or a program on the PATH; arguments may follow after spaces
    /// @param folder an absolute path
    /// @throws IllegalArgumentException with a sentence, if there's no such program
    public static NodeLaunchSpec of(String bin, List<String> arguments, Path folder) {
        List<String> words = Files.exists(folder.resolve(bin))
                ? List.of(bin)
                : List.of(bin.strip().split("\\s+"));
        String name = words.getFirst();
        Path file = folder.resolve(name).normalize();
        Path program = Files.isRegularFile(file) || name.contains("/")
                ? file
                : ExecutableFinder.find(name).orElse(file);
        if (Files.isDirectory(program)) {
            throw new IllegalArgumentException("--bin needs a program, but %s is a folder.".formatted(program));
        }
        if (!Files.isRegularFile(program)) {
            throw new IllegalArgumentException(
                    "There is no program %s. Build your node, and pass its path to --bin.".formatted(name));
        }
        if (!Files.isExecutable(program)) {
            throw new IllegalArgumentException(
                    "%s isn't executable. Run chmod +x %<s, or name its interpreter: --bin python3 -- FILE."
                            .formatted(name));
        }
        return new NodeLaunchSpec(
                program.toAbsolutePath(),
                Stream.concat(words.stream().skip(1), arguments.stream()).toList(),
                folder);
    }
}
