package onsite.labs.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.JsonValues;
import onsite.labs.world.ServerAction;
import onsite.labs.world.SimulatedRun;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.ProgramGroup;
import onsite.runner.run.RunLimits;
import onsite.runner.run.RunningProgram;
import onsite.runner.run.StdioRun;
import org.jspecify.annotations.Nullable;

/// The candidate's code, running in its sandbox. One process hosts the servers of many runs, and gets their next calls
/// in batches, because a round trip to the process costs more than most calls. It works on one half of the runs while
/// Onsite simulates the other. The runs still advance in the same order, so timing can't change a result.
///
/// The driver first prints `ready`, or `refused LINE "why"`. Then Onsite writes a line for each call, and an empty one:
/// `PLACE CLOCK SEED METHOD ARGUMENTS`, where `SEED` is a random seed, and `ROOM` if the disk is full. After a `!`, the
/// driver also reports the server's fields. For each call, the driver prints its [ServerAction]s and an empty line. It
/// prints `stuck LINE` if a call doesn't return, and `shared NAME` if a global variable has changed. Tabs separate
/// fields.
public final class LabProcess implements AutoCloseable {
    private static final int TOGETHER = 64;
    private static final int ACTIONS_MAX = 20_000;
    private static final long RENEWAL_NANOS = 100_000_000;

    /// A round trip to the process costs about as much as this many calls.
    private static final int CALLS_PER_BATCH = 2;

    /// Splitting fewer calls than this costs more than it saves.
    private static final int SPLIT_MIN = 4;

    /// What a pipe holds on every system. Writing more could wait for a process that waits for us to read.
    private static final int PIPE_BYTES = 16 << 10;

    /// The limits for one batch of calls. The drivers detect most infinite loops sooner, and report the line.
    private static final RunLimits ALLOWANCE =
            new RunLimits(Duration.ofSeconds(4), Duration.ofSeconds(8), LabCompiler.MEMORY_BYTES, 16 << 20, 4);

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");
    private static final Map<String, ServerAction.Kind> KINDS = Stream.of(ServerAction.Kind.values())
            .collect(Collectors.toMap(it -> it.name().toLowerCase(Locale.ROOT), it -> it));

    /// Thrown when the process hangs or dies in a call, which aborts all runs in progress.
    public static final class Halted extends Exception {
        private final transient List<SimulatedRun> suspects;

        private Halted(List<SimulatedRun> suspects) {
            super("the program has ended");
            this.suspects = List.copyOf(suspects);
        }

        /// Returns the runs that may be at fault. A single one has already failed; otherwise, replay each alone
        /// to find out.
        public List<SimulatedRun> suspects() {
            return suspects;
        }
    }

    private record Driver(ProgramGroup job, RunningProgram program, BoundedLineReader lines) {}

    /// Calls that were sent, and whose actions haven't been read yet.
    private record Batch(List<SimulatedRun> runs, int bytes) {}

    private final ArrayDeque<Batch> unanswered = new ArrayDeque<>();
    private final ExecutionSlot slot;
    private final LabSource source;
    private final StdioProgram built;
    private @Nullable Driver process;
    private long renewed;
    private long calls;
    private long batches;
    private long earlierCpuNanos;

    private LabProcess(ExecutionSlot slot, LabSource source, StdioProgram built) {
        this.slot = slot;
        this.source = source;
        this.built = built;
    }

    /// @throws IOException if the language isn't installed, or our own infrastructure failed
    public static LabProcess of(ExecutionSlot slot, LabSource source)
            throws IOException, InterruptedException, CodeRejectedException {
        return new LabProcess(slot, source, LabCompiler.of(slot, source));
    }

    /// The numbers in its code, in ascending order.
    public List<Integer> constants() {
        return ConstantScanner.of(source);
    }

    /// A deterministic estimate of the work so far, in calls, with a surcharge for each round trip.
    public long effort() {
        return calls + CALLS_PER_BATCH * batches;
    }

    /// The number of calls handled so far.
    public long calls() {
        return calls;
    }

    public Duration cpu() {
        return Duration.ofNanos(earlierCpuNanos + (process == null ? 0 : process.program.cpuNanos()));
    }

    /// Executes runs to completion. They're interleaved, so they may finish out of order.
    ///
    /// @param runs polled whenever a slot is free
    public void play(Iterator<SimulatedRun> runs, Consumer<SimulatedRun> ended)
            throws IOException, InterruptedException, CodeRejectedException, Halted {
        Driver running = started();
        @Nullable SimulatedRun[] places = new SimulatedRun[TOGETHER];
        try {
            int asked = 0;
            do {
                asked = advance(running, places, runs, ended, asked < SPLIT_MIN ? TOGETHER : (asked + 1) / 2);
                calls += asked;
                batches += asked > 0 ? 1 : 0;
            } while (asked > 0);
        } finally {
            if (!unanswered.isEmpty()) {
                stop(); // or the next runs would get these actions
            }
        }
    }

    /// Sends the next call of every place, and starts new runs in the free ones.
    ///
    /// @return the number of calls
    private int advance(
            Driver running,
            @Nullable SimulatedRun[] places,
            Iterator<SimulatedRun> runs,
            Consumer<SimulatedRun> ended,
            int batchSize)
            throws IOException, InterruptedException, CodeRejectedException, Halted {
        var asked = new ArrayList<SimulatedRun>();
        var lines = new StringBuilder();
        int count = 0;
        for (int i = 0; i < TOGETHER; i++) {
            SimulatedRun run = places[i];
            while (run != null && run.isWaiting()) {
                receive(running);
            }
            while (run != null || runs.hasNext()) {
                run = run == null ? runs.next() : run;
                Optional<HandlerCall> call = run.next();
                if (call.isPresent()) {
                    lines.append(run.needsFields(call.get()) ? "!" : "");
                    write(lines.append(i), call.get());
                    asked.add(run);
                    count++;
                    break;
                }
                ended.accept(run);
                run = null;
            }
            places[i] = run;

            if (asked.size() == batchSize || (i == TOGETHER - 1 && !asked.isEmpty())) {
                send(running, lines, List.copyOf(asked));
                asked.clear();
                lines.setLength(0);
            }
        }
        return count;
    }

    private static void write(StringBuilder batch, HandlerCall call) {
        batch.append(call.server()).append('\t').append(call.clock()).append('\t');
        batch.append(call.seed()).append('\t').append(call.method()).append('\t');
        batch.append(call.arguments());
        call.room().ifPresent(room -> batch.append('\t').append(room));
        batch.append('\n');
    }

    private void send(Driver running, StringBuilder lines, List<SimulatedRun> asked)
            throws IOException, InterruptedException, CodeRejectedException, Halted {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        byte[] bytes = lines.append('\n').toString().getBytes(StandardCharsets.UTF_8);
        while (!unanswered.isEmpty() && bytesBehindOldest() + bytes.length > PIPE_BYTES) {
            receive(running);
        }

        renew(running);
        unanswered.add(new Batch(asked, bytes.length));
        try {
            running.program.input().write(bytes);
            running.program.input().flush();
        } catch (IOException _) {
            // the process has ended, which reading its actions will detect
        }
    }

    /// The process reads all of the oldest batch before it writes anything.
    private int bytesBehindOldest() {
        int bytes = -unanswered.getFirst().bytes();
        for (Batch batch : unanswered) {
            bytes += batch.bytes();
        }
        return bytes;
    }

    private void renew(Driver running) {
        if (System.nanoTime() - renewed > RENEWAL_NANOS) {
            renewed = System.nanoTime();
            running.program.renew();
        }
    }

    /// Reads the actions of the oldest batch.
    private void receive(Driver running) throws IOException, InterruptedException, CodeRejectedException, Halted {
        renew(running);
        try {
            for (SimulatedRun run : unanswered.getFirst().runs()) {
                run.did(actions(running.lines, run));
            }
            unanswered.removeFirst();
        } catch (IOException _) {
            List<SimulatedRun> suspects =
                    unanswered.stream().flatMap(batch -> batch.runs().stream()).toList();
            String how = how(running);
            if (suspects.size() == 1) {
                suspects.getFirst().stuck(how, 0);
            }
            throw new Halted(suspects);
        }
    }

    private List<ServerAction> actions(BoundedLineReader lines, SimulatedRun run)
            throws IOException, CodeRejectedException, Halted {
        var actions = new ArrayList<ServerAction>();
        for (String line = lines.next(); !line.isEmpty(); line = lines.next()) {
            String[] fields = line.split("\t", -1);
            ServerAction.Kind kind = KINDS.get(fields[0]);
            boolean numbered =
                    kind == ServerAction.Kind.AFTER || kind == ServerAction.Kind.FAIL || kind == ServerAction.Kind.READ;
            if (kind != null
                    && fields.length == 4
                    && actions.size() < ACTIONS_MAX
                    && (!numbered || isNumber(fields[1], kind))) {
                actions.add(new ServerAction(kind, fields[1], fields[2], fields[3]));
            } else if (line.matches("stuck\t\\d{1,6}")) {
                run.stuck("doesn't return from", Integer.parseInt(fields[1]));
                stop();
                throw new Halted(List.of(run));
            } else {
                throw fields[0].equals("shared") && fields.length == 2
                        ? shared(fields[1])
                        : new CodeRejectedException(
                                source,
                                0,
                                "Your code writes to standard output directly. Use your language's normal print function.");
            }
        }
        return actions;
    }

    private static boolean isNumber(String text, ServerAction.Kind kind) {
        int digitsMax = kind == ServerAction.Kind.READ ? 9 : 6;
        return NUMBER.matcher(text).matches() && (kind == ServerAction.Kind.AFTER || text.length() <= digitsMax);
    }

    private CodeRejectedException shared(String variable) {
        String name = variable.substring(variable.lastIndexOf('.') + 1);
        var declared = Pattern.compile("\\b" + Pattern.quote(name) + "\\b").matcher(source.bare());
        return new CodeRejectedException(
                source,
                declared.find() ? source.lineAt(declared.start()) : 0,
                "Your code changes %s, which all servers would share. Real servers share no memory, so keep it in your object."
                        .formatted(variable));
    }

    /// Kills the process, and returns a phrase that says why it didn't respond.
    private String how(Driver running) throws IOException, InterruptedException {
        running.program.kill();
        StdioRun run = running.program.await();
        stop();
        String errors = run.requireStarted().errors().beginning(2_000);
        if (run.exit().outOfMemory() || errors.contains("out of memory")) {
            return "runs out of memory in";
        }
        return switch (run.ending()) {
            case MEMORY -> "runs out of memory in";
            case OUTPUT -> "prints too much in";
            case CPU, WALL -> "doesn't return from";
            default -> errors.contains("stack overflow") ? "overflows the stack in" : "ends the whole program in";
        };
    }

    private Driver started() throws IOException, InterruptedException, CodeRejectedException {
        if (process != null) {
            process.program.renew();
            if (!process.program.ended().isDone()) {
                return process;
            }
            stop();
        }
        ProgramGroup job = slot.runner().job();
        RunningProgram program = job.start(new LaunchSpec(built, ALLOWANCE));
        var started = new Driver(job, program, new BoundedLineReader(program.output()));
        process = started;
        String[] first;
        try {
            do {
                first = started.lines.next().split("\t", -1); // global variables may print
            } while (!first[0].equals("ready") && !first[0].equals("refused"));
        } catch (IOException _) {
            throw new CodeRejectedException(
                    source, 0, "Your code " + how(started) + " what it does before the first constructor.");
        }
        if (first.length == 3 && first[1].matches("\\d{1,6}")) {
            throw new CodeRejectedException(
                    source, Integer.parseInt(first[1]), String.valueOf(JsonValues.parse(first[2])));
        }
        return started;
    }

    private void stop() {
        unanswered.clear();
        if (process != null) {
            earlierCpuNanos += process.program.cpuNanos();
            process.job.close();
            process = null;
        }
    }

    @Override
    public void close() {
        stop();
        built.close();
    }
}
