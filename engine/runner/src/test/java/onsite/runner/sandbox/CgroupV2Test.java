package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plain folders stand in for the kernel's, so this checks only what Onsite reads and writes.
class CgroupV2Test {
    private static final long SELF = ProcessHandle.current().pid();

    @TempDir
    private Path slice;

    private Path group(String name, String members, String handedDown) throws IOException {
        Path group = Files.createDirectories(slice.resolve(name));
        Files.writeString(group.resolve("cgroup.procs"), members);
        Files.writeString(group.resolve("cgroup.controllers"), "memory pids\n"); // older systemd delegates no cpu
        Files.writeString(group.resolve("cgroup.subtree_control"), handedDown);
        return group;
    }

    private static Path folderOf(ResourceGroup group) {
        return group.membership().getFirst().resolveSibling("");
    }

    @Test
    void aServiceKeepsItsSandboxesInItsOwnGroup() throws IOException {
        group("", "", "");
        Path service = group("onsite.service", SELF + "\n", "");

        CgroupV2 groups = CgroupV2.open(service).orElseThrow();

        assertThat(service.resolve("onsite-server/cgroup.procs")).hasContent("" + SELF);
        assertThat(service.resolve("cgroup.subtree_control")).hasContent("+memory +pids");
        assertThat(slice.resolve("cgroup.subtree_control")).isEmptyFile();
        assertThat(folderOf(groups.create(1 << 20, 8))).hasParent(service);
        assertThat(folderOf(CgroupV2.open(service.resolve("onsite-server"))
                        .orElseThrow()
                        .create(1 << 20, 8)))
                .hasParent(service);
    }

    @Test
    void aSharedGroupIsLeftAsItIs() throws IOException {
        group("", "", "");
        Path terminal = group("terminal.scope", "1\n" + SELF + "\n", "");
        assertThat(CgroupV2.open(terminal)).isEmpty();
        assertThat(slice.resolve("cgroup.subtree_control")).isEmptyFile();

        group("", "", "memory pids\n");
        assertThat(folderOf(CgroupV2.open(terminal).orElseThrow().create(1 << 20, 8)))
                .hasParent(slice);
        assertThat(terminal.resolve("cgroup.subtree_control")).isEmptyFile();
    }

    @Test
    void thePeakOfStartingUpIsNotTheRuns() throws IOException {
        ResourceGroup group =
                CgroupV2.open(group("own", SELF + "\n", "")).orElseThrow().create(1 << 20, 8);
        Path current = Files.writeString(folderOf(group).resolve("memory.current"), "100");
        Path peak = Files.writeString(folderOf(group).resolve("memory.peak"), "900");
        group.beginMemoryMeasurement();

        Files.writeString(current, "150");
        assertThat(group.memoryBytesMax()).isEqualTo(50);

        Files.writeString(peak, "1000");
        assertThat(group.memoryBytesMax()).isEqualTo(900);
    }
}
