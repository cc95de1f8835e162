package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The fallback without cgroups: a [PolledResourceGroup] of a process and its descendants.
final class RlimitResourceGroups implements ResourceGroupFactory {
    static final String NAME = "rlimits";

    private static final boolean KERNEL_LISTS_CHILDREN = Files.exists(Path.of("/proc/thread-self/children"));

    @Override
    public ResourceGroup create(long memoryBytes, int processes) {
        return new PolledResourceGroup(memoryBytes, RlimitResourceGroups::tree, ProcessUsage.OF_THIS_MACHINE);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void close() {
        // holds nothing
    }

    /// A process and its descendants. Reads `/proc` directly if possible, because the JDK scans every process on
    /// the computer, which takes longer than most tests.
    static List<ProcessHandle> tree(ProcessHandle root) {
        if (!KERNEL_LISTS_CHILDREN) {
            return root.isAlive()
                    ? Stream.concat(Stream.of(root), root.descendants()).toList()
                    : List.of();
        }
        var found = new ArrayList<ProcessHandle>();
        if (root.isAlive()) { // or its number may belong to somebody else by now
            found.add(root);
        }
        for (int i = 0; i < found.size(); i++) {
            Path threads = Path.of("/proc/" + found.get(i).pid() + "/task");
            for (String thread : Objects.requireNonNullElse(threads.toFile().list(), new String[0])) {
                children(threads.resolve(thread))
                        .filter(child -> !found.contains(child))
                        .forEach(found::add);
            }
        }
        return found;
    }

    private static Stream<ProcessHandle> children(Path thread) {
        try {
            return Stream.of(Files.readString(thread.resolve("children")).split("\\s"))
                    .filter(word -> !word.isBlank())
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream());
        } catch (IOException e) {
            return Stream.empty(); // the thread has ended
        }
    }
}
