package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sandboxes a process with Linux namespaces, a root that contains only the given mounts, a seccomp filter, rlimits,
/// and cgroups if they're available.
///
/// A one-line shell script joins the cgroups and sets the rlimits before anything else runs, then execs `bwrap`. A
/// server that runs as root gives each process its own unprivileged UID; otherwise it creates a user namespace.
final class Bubblewrap implements Sandbox {
    private static final int START_SECONDS_MAX = 20;

    private final BubblewrapScript script;
    private final ResourceGroupFactory groups;
    private final SingleThreadProcessSpawner spawner = new SingleThreadProcessSpawner();
    private final SharedLibraries libraries;
    private final RunningProcesses running = new RunningProcesses();

    private Bubblewrap(BubblewrapScript script, ResourceGroupFactory groups, SharedLibraries libraries) {
        this.script = script;
        this.groups = groups;
        this.libraries = libraries;
    }

    /// @param scratch the folder for the compiled seccomp filters
    /// @return empty if bubblewrap is missing or the kernel denies namespaces; the reason goes to `complaints`
    static Optional<Bubblewrap> open(Path scratch, SharedLibraries libraries, List<String> complaints)
            throws IOException {
        Optional<BubblewrapRelease> bwrap = ExecutableFinder.find("bwrap").flatMap(BubblewrapRelease::of);
        if (bwrap.isEmpty()) {
            complaints.add("bubblewrap is not installed: apt-get install bubblewrap (or your system's package)");
            return Optional.empty();
        }
        return open(bwrap.get(), scratch, libraries, complaints);
    }

    static Optional<Bubblewrap> open(
            BubblewrapRelease bwrap, Path scratch, SharedLibraries libraries, List<String> complaints)
            throws IOException {
        if (!bwrap.isUsable()) {
            complaints.add(bwrap + " is too old: install 0.5 or newer, and put it on your PATH");
            return Optional.empty();
        }
        SystemCallFilters filters = SystemCallFilters.in(scratch.toAbsolutePath());
        if (filters.alone().isEmpty()) {
            complaints.add("no system call filter for this processor: namespaces alone confine submissions");
        }
        boolean root = "root".equals(System.getProperty("user.name"));
        Optional<Path> setpriv = root ? ExecutableFinder.find("setpriv") : Optional.empty();
        ResourceGroupFactory groups = ResourceGroupFactory.cgroups().orElseGet(RlimitResourceGroups::new);
        if (groups instanceof RlimitResourceGroups) {
            complaints.add("control groups can't be written: memory and processes are bounded by rlimits alone");
            // A control group counts the files in /tmp as memory.
            if (!bwrap.limitsScratch()) {
                complaints.add(bwrap
                        + " can't limit the size of /tmp, so a submission could fill your"
                        + " memory with files: install 0.7 or newer");
            }
        }
        boolean needsPrlimit = groups instanceof RlimitResourceGroups;
        Optional<Path> prlimit = needsPrlimit ? ExecutableFinder.find("prlimit") : Optional.empty();
        if (needsPrlimit && prlimit.isEmpty()) {
            complaints.add("prlimit (util-linux) is missing: nothing bounds how many processes are started");
        }
        var script = new BubblewrapScript(
                bwrap,
                setpriv,
                prlimit,
                filters,
                libraries,
                CacheFile.write(
                        scratch.toAbsolutePath().resolve("hosts"),
                        "127.0.0.1 localhost sandbox\n".getBytes(StandardCharsets.US_ASCII)));
        var sandbox = new Bubblewrap(script, groups, libraries);
        String refusal = sandbox.tryOut();
        if (!refusal.isEmpty()) {
            complaints.add(bwrap + " doesn't work here: " + refusal + remedy(Path.of("/proc/sys")));
            sandbox.close();
            return Optional.empty();
        }
        return Optional.of(sandbox);
    }

    /// Advice for a kernel setting that denies user namespaces; an empty string if none does.
    static String remedy(Path settings) {
        if (holds(settings.resolve("kernel/apparmor_restrict_unprivileged_userns"), "1")) {
            return ". AppArmor restricts user namespaces, as on Ubuntu 24.04:"
                    + " docs/troubleshooting.md has a profile that allows them for bubblewrap";
        }
        if (holds(settings.resolve("kernel/unprivileged_userns_clone"), "0")) {
            return ". To allow user namespaces, run: sudo sysctl kernel.unprivileged_userns_clone=1";
        }
        if (holds(settings.resolve("user/max_user_namespaces"), "0")) {
            return ". To allow user namespaces, run: sudo sysctl user.max_user_namespaces=10000";
        }
        return "";
    }

    private static boolean holds(Path setting, String value) {
        try (var reader = Files.newBufferedReader(setting)) {
            return value.equals(reader.readLine());
        } catch (IOException e) {
            return false; // this kernel has no such setting
        }
    }

    private SandboxSpec shell(String script, long bytes) {
        return SandboxSpec.shell(Path.of("/bin/sh"), script, libraries, bytes);
    }

    private String tryOut() {
        try (SandboxedProcess process = start(shell("exit 7", 1 << 20))) {
            process.onExit().get(START_SECONDS_MAX, TimeUnit.SECONDS);
            String said = new String(process.errors().readAllBytes(), StandardCharsets.UTF_8).strip();
            return process.await().status() == 7 ? "" : said.isEmpty() ? "it ended with " + process.await() : said;
        } catch (TimeoutException _) {
            return "it didn't start a shell within " + START_SECONDS_MAX + " seconds";
        } catch (IOException | ExecutionException e) {
            return String.valueOf(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }

    @Override
    public String description() {
        return "bubblewrap+" + groups.name();
    }

    @Override
    public boolean isolates() {
        return true;
    }

    @Override
    public SandboxedProcess start(SandboxSpec spec, Optional<PrivateNetwork> network) throws IOException {
        Optional<NetworkNamespace> namespace = network.map(NetworkNamespace.class::cast);
        return running.start(groups.create(spec.memoryBytes(), spec.processes() + 2), () -> {}, group -> {
            List<String> command = List.of("/bin/sh", "-c", script.of(spec, group, namespace));
            return spawner.start(command, Map.of("PATH", "/usr/bin:/bin"));
        });
    }

    @Override
    public PrivateNetwork network() throws IOException {
        SandboxedProcess process = start(shell("echo; read -r line", 0));
        Optional<Long> inside = Optional.empty();
        var deadline = new ProcessDeadline(process, START_SECONDS_MAX);
        try (deadline) {
            if (process.output().read() >= 0) {
                inside = ProcessHandle.of(process.pid())
                        .flatMap(bwrap -> bwrap.children().findFirst())
                        .map(ProcessHandle::pid);
            }
        } catch (IOException e) {
            process.close();
            throw e;
        }
        if (inside.isEmpty()) {
            process.close();
            throw new IOException("a private network can't be made"
                    + (deadline.passed() ? ": bwrap didn't answer within " + START_SECONDS_MAX + " seconds" : ""));
        }
        return new NetworkNamespace(process, inside.get(), script.nextUser());
    }

    @Override
    public void close() {
        running.close();
        spawner.close();
        groups.close();
    }
}
