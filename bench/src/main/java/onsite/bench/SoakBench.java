package onsite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import onsite.exercise.Language;

/// A soak test: an hour's worth of submissions at full rate, checking in between that resource usage doesn't grow.
final class SoakBench {
    private static final int ROUNDS = 8;
    private static final int VERDICTS = 500;
    private static final int LOOKS_MAX = 60;

    private SoakBench() {}

    static void run(Path root, Path home, Workload workload)
            throws IOException, InterruptedException, ExecutionException {
        try (OnsiteServer onsite = OnsiteServer.start(root, home)) {
            Workload.Client client = problem -> submit(onsite, workload, problem);
            workload.rate(100, client);
            System.out.println(
                    "| submissions | a second | processes | MB resident | of the server | descriptors | cgroups |");
            System.out.println("|---:|---:|---:|---:|---:|---:|---:|");
            print(100, 0, atRest(onsite));
            for (int round = 1; round <= ROUNDS; round++) {
                double rate = workload.rate(VERDICTS, client);
                print(100 + round * VERDICTS, rate, atRest(onsite));
            }
        }
        System.out.println("cgroups after the end: " + controlGroups());
    }

    /// Waits for the explanation too, so that its processes are part of the test.
    private static void submit(OnsiteServer onsite, Workload workload, String problem)
            throws IOException, InterruptedException {
        String source = workload.source(problem, Language.JAVA);
        String verdict =
                onsite.submit(problem, Language.JAVA, source).path("verdict").asText();
        Workload.requireAccepted(problem, verdict);
    }

    private static void print(int submissions, double rate, ProcessResourceUsage footprint) throws IOException {
        System.out.printf(
                Locale.ROOT,
                "| %d | %.1f | %d | %d | %d | %d | %d |%n",
                submissions,
                rate,
                footprint.processes(),
                footprint.residentBytes() >> 20,
                footprint.serverBytes() >> 20,
                footprint.serverDescriptors(),
                controlGroups());
    }

    /// Waits until the process count is stable: the pools are refilled, and no process is exiting.
    private static ProcessResourceUsage atRest(OnsiteServer onsite) throws IOException, InterruptedException {
        List<Integer> seen = new ArrayList<>();
        for (int look = 0; look < LOOKS_MAX; look++) {
            Thread.sleep(500);
            seen.add(onsite.footprint().processes());
            int last = seen.size();
            if (last > 6 && seen.subList(last - 6, last).stream().distinct().count() == 1) {
                break;
            }
        }
        return onsite.footprint();
    }

    private static long controlGroups() throws IOException {
        try (Stream<Path> folders = Files.find(
                Path.of("/sys/fs/cgroup"),
                6,
                (path, attributes) -> attributes.isDirectory()
                        && path.getFileName().toString().startsWith("onsite"))) {
            return folders.count();
        }
    }
}
