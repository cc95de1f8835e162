package onsite.integration.sandbox;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import onsite.runner.ExecutionSlot;
import onsite.runner.java.JavaToolchain;
import onsite.runner.language.Jars;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.ProgramGroup;
import onsite.runner.run.RunLimits;
import onsite.runner.run.RunningProgram;
import onsite.runner.sandbox.BuildFolder;
import onsite.runner.sandbox.CacheFile;
import onsite.runner.sandbox.SandboxSpec.Mount;

/// A private network with the [Gateway] in it, in which one program is started again and again. Not thread-safe.
public final class NetworkJob implements AutoCloseable {
    /// The times start over at each request. The threads of a network may all be counted together.
    public static final RunLimits LIMITS =
            new RunLimits(Duration.ofSeconds(10), Duration.ofSeconds(20), 256L << 20, 4L << 20, 200);

    private static final RunLimits GATEWAY_LIMITS =
            new RunLimits(Duration.ofHours(1), Duration.ofHours(1), 0, 1 << 20, 0);
    private static final long PING_MILLIS = 250;
    private static final long PAUSE_MILLIS = 3_000;

    private final StdioProgram program;
    private final WorkFolder folder;
    private final ProgramGroup group;
    private final RunningProgram gateway;
    private final CompletableFuture<Integer> gatewayExit;
    private final DataOutputStream toGateway;
    private final BlockingQueue<Frame> frames = new LinkedBlockingQueue<>();
    private int launches;
    private long pingedAt;
    private long heardAt;
    private long pausedAt;

    /// Starts the gateway.
    ///
    /// @param program the caller closes it
    public NetworkJob(ExecutionSlot slot, JavaToolchain jdk, StdioProgram program) throws IOException {
        this.program = program;
        LaunchSpec launch = gatewayLaunch(slot.toolchains(), jdk);
        folder = new WorkFolder(program.folder().resolveSibling(program.folder().getFileName() + "-files"));
        group = slot.runner().inSandboxOf(program).networked(Optional.of(Files.createDirectory(folder.path())));
        try {
            gateway = group.start(launch);
        } catch (IOException | RuntimeException e) {
            group.close();
            throw e;
        }
        gatewayExit = gateway.ended();
        toGateway = new DataOutputStream(gateway.input());
        var in = new DataInputStream(gateway.output());
        Thread.ofPlatform().daemon().name("gateway").start(() -> {
            try {
                while (true) {
                    frames.add(Frame.read(in));
                }
            } catch (IOException _) {
                // polling notices that it has ended
            }
        });
    }

    private static LaunchSpec gatewayLaunch(Path toolchains, JavaToolchain jdk) throws IOException {
        byte[] classes = Jars.pack(Jars.entriesBeside(
                Gateway.class,
                path -> path.matches("onsite/integration/sandbox/(Gateway|Frame|HttpMessage).*\\.class")));
        Path home = toolchains.toAbsolutePath().resolve("gateway-" + Integer.toHexString(Arrays.hashCode(classes)));
        Path jar = home.resolve("gateway.jar");
        CacheFile.makeOnce(jar, () -> CacheFile.write(jar, classes));
        var mounts = new ArrayList<>(jdk.mounts());
        mounts.add(Mount.same(home));
        var command = new ArrayList<>(List.of(jdk.home().resolve("bin/java").toString(), "-Xmx256m", "-Xlog:disable"));
        command.addAll(ClockedBuild.JVM_OPTIONS);
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:-UsePerfData", "-XX:+DisableAttachMechanism"));
        command.addAll(List.of("-cp", jar.toString(), Gateway.class.getName()));
        var gateway = new StdioProgram(command, mounts, home, Map.of("LC_ALL", "C.UTF-8"), 768L << 20, 400, home);
        return new LaunchSpec(gateway, GATEWAY_LIMITS);
    }

    /// The program's working directory.
    public WorkFolder folder() {
        return folder;
    }

    /// Starts the program with new ports, which it finds in `API_URL` and `PORT`. The previous one must have ended.
    public RunningProgram launch(List<String> arguments, Map<String, String> variables)
            throws IOException, InterruptedException {
        launches++;
        send(Frame.Kind.OPEN, 0, "");
        Optional<Frame> opened = Optional.empty();
        while (opened.isEmpty()) {
            opened = next();
        }
        String[] ports = opened.get().payload().split(" ", 2);
        var environment = new HashMap<>(program.environment());
        environment.putAll(variables);
        environment.putAll(Map.of("API_URL", "http://127.0.0.1:" + ports[0], "PORT", ports[1]));
        StdioProgram launched = program.startedWith(program.command(), folder.path(), environment);
        RunningProgram running = group.start(new LaunchSpec(launched, arguments, List.of(), Optional.empty(), LIMITS));
        running.input().close();
        running.capture();
        heardAt = System.currentTimeMillis();
        return running;
    }

    public void send(Frame.Kind kind, int id, String payload) throws IOException {
        send(new Frame(kind, launches, id, payload));
    }

    public void send(Frame frame) throws IOException {
        frame.write(toGateway);
    }

    /// Waits a moment for a request or a response from the running program.
    public Optional<Frame> poll() throws IOException, InterruptedException {
        long now = System.currentTimeMillis();
        if (now - pingedAt > PING_MILLIS) {
            pingedAt = now;
            send(Frame.Kind.PING, 0, "");
        }
        Optional<Frame> frame = next();
        if (frame.isPresent()) {
            now = System.currentTimeMillis();
            pausedAt = now - heardAt > PAUSE_MILLIS ? now : pausedAt;
            heardAt = now;
        }
        return frame.filter(each -> each.kind() != Frame.Kind.PING);
    }

    private Optional<Frame> next() throws IOException, InterruptedException {
        Frame frame = frames.poll(10, TimeUnit.MILLISECONDS);
        if (frame == null) {
            if (gatewayExit.isDone()) {
                throw new IOException(
                        "the API's server ended: " + gateway.await().errors().beginning(500));
            }
            return Optional.empty();
        }
        if (frame.launch() != launches && frame.kind() == Frame.Kind.REQUEST) {
            send(frame.reply(""));
        }
        return frame.launch() == launches ? Optional.of(frame) : Optional.empty();
    }

    /// Whether Onsite or the gateway stood still for seconds after this time, so that a program may have timed out.
    public boolean pausedSince(long epochMillis) {
        return pausedAt >= epochMillis || System.currentTimeMillis() - heardAt > PAUSE_MILLIS;
    }

    /// Whether a message may still be on its way.
    public boolean isBusy() {
        return gateway.isAwake() || !frames.isEmpty();
    }

    @Override
    public void close() {
        group.close();
        BuildFolder.discard(folder.path());
    }
}
