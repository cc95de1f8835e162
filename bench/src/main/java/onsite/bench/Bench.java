package onsite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import onsite.exercise.Language;

/// Runs the benchmark named on the command line, and prints its table. `bench/run` lists them.
public final class Bench {
    private static final long SOAK_SEED = 11;
    private static final int SOAK_PROBLEMS = 24;
    private static final List<String> SIZE_PROBLEMS = List.of("two-sum", "coin-change");
    private static final Duration SIZE_TIME = Duration.ofMinutes(4);
    static final String WRONG = "class Solution { public int[] twoSum(int[] a, int t) { return new int[] {0, 1}; } }";

    private Bench() {}

    public static void main(String[] words) throws Exception {
        Path root = Path.of(words[0]);
        List<String> all = List.of(words).subList(1, words.length);
        String what = all.isEmpty() ? "" : all.getFirst();
        List<String> rest = all.stream().skip(1).toList();
        if (what.equals("crowd")) {
            System.exit(ClusterLoadBench.run(root, rest));
        }
        Runtime.getRuntime().addShutdownHook(new Thread(Bench::stopChildren));
        Path scratch = Files.createTempDirectory("onsite-bench");
        int exit = 0;
        try {
            switch (what) {
                case "group" -> MixedWorkloadBench.run(checkout(root, rest), scratch);
                case "size" -> size(checkout(root, rest), scratch, rest.contains("patient"));
                case "soak" -> {
                    Path catalog = root.resolve("content/problems");
                    SoakBench.run(root, scratch, new Workload(catalog, SOAK_SEED, SOAK_PROBLEMS));
                }
                case "wide" -> exit = WideBench.run(root, scratch, rest);
                default -> exit = compare(root, scratch, all);
            }
        } finally {
            Folders.delete(scratch);
        }
        System.exit(exit);
    }

    private static void stopChildren() {
        ProcessHandle.current().children().forEach(ProcessHandle::destroy);
    }

    /// The checkout named in the arguments, or else this one.
    private static Path checkout(Path own, List<String> words) {
        return words.stream()
                .filter(word -> !word.equals("patient"))
                .map(Path::of)
                .findFirst()
                .orElse(own);
    }

    /// @return the exit code: 1 if something couldn't be measured, 2 for a bad argument
    private static int compare(Path root, Path scratch, List<String> words) throws IOException, InterruptedException {
        BenchOptions options;
        try {
            options = BenchOptions.of(root, words);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            return 2;
        }
        long began = System.nanoTime();
        var benchmark = new BuildComparisonBench(root, options);
        benchmark.run(scratch);
        String latency = benchmark.latencyReport();
        String throughput = benchmark.throughputReport();
        System.out.println((latency + "\n\n" + throughput).strip());
        System.err.println("took " + (System.nanoTime() - began) / 1_000_000_000 + " s");
        if (options.other().isEmpty()) {
            System.err.println("Add against=CHECKOUT for the bars that need another build.");
        }
        if (benchmark.hasOwnFailures()) {
            return 1;
        }
        Path page = root.resolve("bench/results/speed.md");
        if (options.fillsLatencyTable()) {
            write(page, "bench/run", latency);
        }
        if (options.fillsPeerTables()) {
            write(page, "bench/run peer=", throughput);
        }
        return benchmark.hasFailures() ? 1 : 0;
    }

    /// Measures an import, pages and crashes with ten times the usual data.
    ///
    /// @param patient whether to multiply the timeouts by 20
    private static void size(Path root, Path home, boolean patient) throws Exception {
        if (OnsiteServer.command(root, home, "--help").waitFor() != 0) {
            throw new IOException(root + " can't be started: " + OnsiteServer.output(home));
        }
        int patience = patient ? 20 : 1;
        Deadline end = Deadline.in(SIZE_TIME.multipliedBy(patience));
        var workload = new Workload(root.resolve("content/problems"), SIZE_PROBLEMS);

        try (OnsiteServer onsite = OnsiteServer.start(root, home)) {
            for (String problem : SIZE_PROBLEMS) {
                workload.submit(onsite, problem, Language.JAVA); // generates its tests
            }
            for (String source : List.of(workload.source("two-sum", Language.JAVA), WRONG)) {
                onsite.submit("two-sum", Language.JAVA, source);
            }
        }
        var table = new TargetComparisonTable();
        var data = new GeneratedJournal(root.resolve("content"), LargeJournalBench.storedJudgements(home));
        var large = new LargeJournalBench(root, home, data, table, patience);
        large.importing();
        large.pages();
        large.erasing();
        large.kills(workload, end);
        System.out.println(MachineInfo.description() + "\n\n" + table.text());
        System.out.println("\n" + large.growth());
    }

    /// Replaces what the command wrote into the document before.
    private static void write(Path document, String command, String report) throws IOException {
        String opening = "<!-- written by " + command + " -->\n";
        String closing = "<!-- end of " + command + " -->";
        String text = Files.readString(document);
        int begin = text.indexOf(opening) + opening.length();
        int end = text.indexOf(closing);
        if (begin < opening.length() || end < begin) {
            throw new IOException(document + " has no lines " + opening.strip() + " and " + closing);
        }
        Files.writeString(document, text.substring(0, begin) + report + "\n" + text.substring(end));
    }
}
