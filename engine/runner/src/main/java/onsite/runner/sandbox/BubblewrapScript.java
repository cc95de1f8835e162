package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes the one-line shell script that joins cgroups, sets rlimits, and execs `bwrap`.
final class BubblewrapScript {
    /// The first of a range of unassigned UIDs. Each sandbox gets one, so that the kernel counts its processes
    /// separately.
    private static final int FIRST_USER = 63_000;

    private static final int USERS = 500;
    private static final int USER_INSIDE = 65_534;

    private final BubblewrapRelease bwrap;
    private final Optional<Path> setpriv;
    private final Optional<Path> prlimit;
    private final SystemCallFilters filters;
    private final SharedLibraries libraries;
    private final Path hosts;
    private final AtomicInteger users = new AtomicInteger();

    /// @param hosts the `/etc/hosts` that defines `localhost` for networked programs
    BubblewrapScript(
            BubblewrapRelease bwrap,
            Optional<Path> setpriv,
            Optional<Path> prlimit,
            SystemCallFilters filters,
            SharedLibraries libraries,
            Path hosts) {
        this.hosts = hosts;
        this.bwrap = bwrap;
        this.setpriv = setpriv;
        this.prlimit = prlimit;
        this.filters = filters;
        this.libraries = libraries;
    }

    /// @param network that the process joins
    String of(SandboxSpec spec, ResourceGroup group, Optional<NetworkNamespace> network) throws IOException {
        // Ctrl+C in the terminal ends the server, which stops judging. It must not look as if the
        // submission had failed.
        var script = new StringBuilder("set -e; trap '' INT HUP; ");
        for (Path membership : group.membership()) {
            script.append("echo 0 > ")
                    .append(ShellQuoting.quote(membership.toString()))
                    .append("; ");
        }
        script.append(spec.rlimits());
        script.append(spec.redirection()).append("exec ");
        SandboxSpec seen = spec.database() ? spec.with(accounts()) : spec;
        Optional<Path> filter = filters.alone();
        if (network.isPresent()) {
            script.append(ShellQuoting.quote(joining(network.get()))).append(' ');
            seen = seen.with(new SandboxSpec.Mount(hosts, Path.of("/etc/hosts")));
            filter = filters.networked();
        }
        script.append(ShellQuoting.quote(bwrapCommand(seen, network)));
        filter.ifPresent(path -> script.append(" 9< ").append(ShellQuoting.quote(path.toString())));
        return script.toString();
    }

    /// An `/etc/passwd` with every user that a process can run as.
    private SandboxSpec.Mount accounts() throws IOException {
        String lines = IntStream.concat(IntStream.of(USER_INSIDE), IntStream.range(FIRST_USER, FIRST_USER + USERS))
                .mapToObj(user -> "sandbox:x:" + user + ":" + user + "::/:\n")
                .collect(Collectors.joining());
        Path file = CacheFile.write(hosts.resolveSibling("passwd"), lines.getBytes(StandardCharsets.US_ASCII));
        return new SandboxSpec.Mount(file, Path.of("/etc/passwd"));
    }

    /// Enters the namespaces of a network. Without root, a process may do so only as a member of
    /// the user namespace that the network belongs to.
    private List<String> joining(NetworkNamespace network) throws IOException {
        Path nsenter =
                ExecutableFinder.find("nsenter").orElseThrow(() -> new IOException("nsenter (util-linux) is missing"));
        String namespaces = "/proc/" + network.pid() + "/ns/";
        var command = new ArrayList<>(List.of(nsenter.toString(), "--net=" + namespaces + "net"));
        if (setpriv.isEmpty()) {
            command.addAll(List.of("--user=" + namespaces + "user", "--preserve-credentials"));
        }
        command.add("--");
        return command;
    }

    private List<String> bwrapCommand(SandboxSpec spec, Optional<NetworkNamespace> network) {
        var command = new ArrayList<String>();
        command.add(bwrap.program().toString());
        command.addAll(List.of("--unshare-pid", "--unshare-ipc", "--unshare-uts", "--unshare-cgroup-try"));
        if (network.isEmpty()) {
            command.add("--unshare-net");
        }
        command.addAll(List.of("--hostname", "sandbox", "--new-session", "--die-with-parent", "--clearenv"));
        if (setpriv.isEmpty()) {
            command.addAll(List.of("--unshare-user", "--uid", "" + USER_INSIDE, "--gid", "" + USER_INSIDE));
        }
        command.addAll(List.of("--cap-drop", "ALL"));
        command.addAll(List.of("--proc", "/proc"));
        addDevices(command);
        if (spec.scratchBytes() > 0) {
            command.addAll(List.of("--perms", "1777"));
            if (bwrap.limitsScratch()) {
                command.addAll(List.of("--size", "" + spec.scratchBytes()));
            }
            command.addAll(List.of("--tmpfs", "/tmp"));
        }
        addFolders(command, spec);
        spec.mounts().forEach(mount -> addMount(command, mount));
        spec.writable().ifPresent(folder -> command.addAll(List.of("--bind", folder.toString(), folder.toString())));
        spec.environment().forEach((name, value) -> command.addAll(List.of("--setenv", name, value)));
        setpriv.ifPresent(path -> addSetpriv(command, path));
        prlimit.ifPresent(path -> addProgram(command, path));
        command.addAll(List.of("--remount-ro", "/"));
        filters.alone().ifPresent(path -> command.addAll(List.of("--seccomp", "9")));
        command.add("--");
        String user = network.map(NetworkNamespace::user).orElseGet(this::nextUser);
        setpriv.ifPresent(path -> command.addAll(privilegesDropped(path, user)));
        // set inside, where the kernel counts the processes of this user, or this user namespace, alone
        prlimit.ifPresent(
                path -> command.addAll(List.of(path.toString(), "--nproc=" + spec.processes(), "--core=0", "--")));
        command.addAll(spec.command());
        return command;
    }

    /// Omits pseudo-terminals, which are scarce, and `/dev/shm`, which has no size limit.
    private static void addDevices(List<String> command) {
        command.addAll(List.of("--perms", "0755", "--dir", "/dev"));
        for (String device : List.of("null", "zero", "full", "random", "urandom")) {
            command.addAll(List.of("--dev-bind", "/dev/" + device, "/dev/" + device));
        }
        command.addAll(List.of("--symlink", "/proc/self/fd", "/dev/fd"));
    }

    /// Creates the parent folders of the mounts. By default, bubblewrap would make them accessible only to its own
    /// user, not to the sandboxed process.
    private void addFolders(List<String> command, SandboxSpec spec) {
        var folders = new TreeSet<Path>();
        Stream<Path> targets = spec.mounts().stream().map(SandboxSpec.Mount::target);
        Stream<Path> programs = Stream.concat(setpriv.stream(), prlimit.stream())
                .flatMap(program -> Stream.concat(
                        Stream.of(program),
                        libraries.mounts(List.of(program)).stream().map(SandboxSpec.Mount::target)));
        Stream.concat(Stream.concat(targets, spec.writable().stream()), programs)
                .forEach(target -> {
                    for (Path above = target.getParent();
                            above != null && above.getNameCount() > 0;
                            above = above.getParent()) {
                        folders.add(above);
                    }
                });
        folders.forEach(folder -> command.addAll(List.of("--perms", "0755", "--dir", folder.toString())));
    }

    /// Skips a symbolic link that is already there because its folder is mounted. Bubblewrap refuses to mount over one.
    private static void addMount(List<String> command, SandboxSpec.Mount mount) {
        // A path from ldd can lead through a mounted folder and out again, with `..`.
        for (Path above = mount.target().normalize().getParent(); above != null; above = above.getParent()) {
            if (mount.source().equals(mount.target())
                    && Collections.indexOfSubList(command, binding(SandboxSpec.Mount.same(above))) >= 0
                    && Files.isSymbolicLink(mount.source())) {
                return;
            }
        }
        command.addAll(binding(mount));
    }

    private static List<String> binding(SandboxSpec.Mount mount) {
        return List.of("--ro-bind", mount.source().toString(), mount.target().toString());
    }

    private void addSetpriv(List<String> command, Path program) {
        command.addAll(List.of("--cap-add", "CAP_SETUID", "--cap-add", "CAP_SETGID", "--cap-add", "CAP_SETPCAP"));
        addProgram(command, program);
    }

    private void addProgram(List<String> command, Path program) {
        for (SandboxSpec.Mount mount : libraries.mounts(List.of(program))) {
            addMount(command, mount);
        }
        addMount(command, SandboxSpec.Mount.same(program));
    }

    String nextUser() {
        return "" + (FIRST_USER + Math.floorMod(users.getAndIncrement(), USERS));
    }

    private static List<String> privilegesDropped(Path program, String user) {
        return List.of(
                program.toString(),
                "--reuid",
                user,
                "--regid",
                user,
                "--clear-groups",
                "--bounding-set",
                "-all",
                "--inh-caps",
                "-all",
                "--no-new-privs",
                "--");
    }
}
