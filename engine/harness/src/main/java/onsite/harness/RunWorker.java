package onsite.harness;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/// A prestarted process that runs one Java submission and exits.
///
/// It reads the submission and its tests from stdin, and writes answers to stdout and the submission's own output to
/// stderr.
///
/// Its classes are preloaded and linked by an AOT cache, which a run with the argument `train` creates from a small
/// built-in submission. Without a cache, the argument `rehearse` makes it warm up on that submission before it prints
/// `ready`.
public final class RunWorker {
    /// Deep recursion is common in interviews, and a real overflow still shows after half a million frames or more.
    /// The part in use counts against the memory limit.
    private static final long STACK_BYTES = 64L << 20;

    private RunWorker() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        InputStream judge = new FileInputStream(FileDescriptor.in);
        OutputStream answers = new FileOutputStream(FileDescriptor.out);
        var prints = new MarkedPrintStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.err), 1 << 13));
        System.setIn(InputStream.nullInputStream());
        System.setOut(prints);
        System.setErr(prints);
        boolean training = args.length > 0 && args[0].equals("train");
        if (training || (args.length > 0 && args[0].equals("rehearse"))) {
            rehearse();
        }
        answers.write("ready\n".getBytes(StandardCharsets.UTF_8));
        var session = new RunSession(new ProtocolReader(judge), answers, prints);
        var thread = new Thread(null, session::run, "submission", STACK_BYTES);
        var watch = new Thread(
                new DeadlockDetector(thread, session::isTesting, waiting -> {
                    session.deadlocked(waiting);
                    Runtime.getRuntime().halt(0);
                }),
                "deadlock-watch");
        watch.setDaemon(true);
        watch.start(); // first, so that the session finds it among the threads that it counts
        thread.start();
        thread.join();
        prints.flush();
        // Halt, so that the submission's shutdown hooks don't run.
        if (!training) { // such a run ends in the ordinary way, which writes the cache
            Runtime.getRuntime().halt(0);
        }
    }

    /// Warms up class loading and linking. Too short to trigger JIT compilation, whose cost every submission would
    /// pay.
    private static void rehearse() throws IOException {
        var script = new StringBuilder("""
                        rehearsal
                        function
                        return
                        solve(nums: int[], word: string, rows: list<int>, chain: ListNode) -> int[]
                        2
                        """);
        for (String name : List.of("Solution", "Solution$ListNode")) {
            try (InputStream in = RunWorker.class.getResourceAsStream("rehearsal/" + name + ".class")) {
                if (in == null) {
                    return; // only the first verdict would be slower
                }
                script.append("onsite.harness.rehearsal.")
                        .append(name)
                        .append(' ')
                        .append(Base64.getEncoder().encodeToString(in.readAllBytes()))
                        .append('\n');
            }
        }
        var bytes = new ByteArrayOutputStream();
        bytes.write(script.toString().getBytes(StandardCharsets.UTF_8));
        int[] usual = {8, 3, 1, 2, 8, 5, 7, 4, 6, 1, 'a', 2, 1, 2, 2, 1, 2, 2, 1, -1};
        for (int[] words : List.of(usual, new int[5])) { // the second one has only empty arguments
            byte[] test = new byte[Integer.BYTES * words.length];
            RequestFrame.littleEndian(test).asIntBuffer().put(words);
            new RequestFrame(RequestFrame.TEST, test).writeTo(bytes);
        }
        var input = new ByteArrayInputStream(bytes.toByteArray());
        var nowhere = new MarkedPrintStream(OutputStream.nullOutputStream());
        new RunSession(new ProtocolReader(input), OutputStream.nullOutputStream(), nowhere).run();
    }
}
