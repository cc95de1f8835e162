package onsite.bench;

import com.microsoft.playwright.PlaywrightException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import onsite.bench.ExerciseSample.Drawn;
import onsite.exercise.Language;

/// Times what people wait for: each type of exercise in each language, the commands that only read, the pages, and the
/// start. It prints each row as soon as it has it. The builds alternate in which goes first.
final class WideBench {
    private static final List<String> PARTS = List.of("api", "terminal", "browser", "commands", "pages", "start");
    private static final int REPEATS = 3;

    private static final List<String> COMMANDS = List.of(
            "--help",
            "problems",
            "problems graph",
            "stats",
            "cards",
            "plan --weeks 8 --hours 2",
            "lab list",
            "drill list",
            "system list",
            "models");

    private static final List<String> PAGES = List.of(
            "/today",
            "/practice",
            "/problems",
            "/problems/two-sum",
            "/roadmap",
            "/search?q=cache",
            "/review",
            "/cards",
            "/plan",
            "/mocks",
            "/progress",
            "/submissions",
            "/stories",
            "/applications",
            "/offers");

    private final Path content;
    private final List<InstalledBuild> builds;
    private final List<String> parts;
    private final MachineIdleWaiter idle = new MachineIdleWaiter();
    private double unitMillis;
    private int rows;
    private boolean hasFailures;

    private interface Timed {
        double millis(InstalledBuild build) throws IOException, InterruptedException;
    }

    private WideBench(Path content, List<InstalledBuild> builds, List<String> parts) {
        this.content = content;
        this.builds = builds;
        this.parts = parts;
    }

    /// @return the exit code: 1 if something couldn't be measured, 2 for a bad argument
    static int run(Path root, Path scratch, List<String> words) throws IOException, InterruptedException, SQLException {
        Map<String, String> options =
                new HashMap<>(Map.of("against", "", "seed", "1", "parts", String.join(",", PARTS)));
        for (String word : words) {
            String[] pair = word.split("=", 2);
            if (pair.length < 2 || options.replace(pair[0], pair[1]) == null) {
                System.err.println("'" + word + "' isn't against=, seed= or parts=.");
                return 2;
            }
        }
        String against = options.getOrDefault("against", "");
        String seed = options.getOrDefault("seed", "");
        List<String> parts = List.of(options.getOrDefault("parts", "").split(",", -1));
        if (!seed.matches("\\d{1,18}") || !PARTS.containsAll(parts)) {
            System.err.println("seed= takes a number, and parts= one or more of " + String.join(",", PARTS) + ".");
            return 2;
        }

        Path kept = root.resolve("bench/target/builds");
        List<InstalledBuild> builds = new ArrayList<>(List.of(new InstalledBuild(root, true, kept, scratch)));
        if (!against.isEmpty()) {
            builds.add(
                    new InstalledBuild(BenchOptions.built(root.resolve(against).normalize()), false, kept, scratch));
        }
        try {
            for (InstalledBuild build : builds) {
                build.trainInPlace();
            }
            var bench = new WideBench(root.resolve("content"), builds, parts);
            bench.measure(ExerciseSample.draw(root.resolve("content"), Long.parseLong(seed)));
            return bench.hasFailures ? 1 : 0;
        } finally {
            builds.forEach(InstalledBuild::close);
        }
    }

    private void measure(List<Drawn> exercises) throws IOException, InterruptedException, SQLException {
        Path solution = content.resolve("problems/two-sum/submissions/accepted/solution.py");
        List<String> judge = List.of("judge", "--no-explain", "--problem=two-sum", solution.toString());
        for (InstalledBuild build : builds) {
            build.server().submit("two-sum", Language.PYTHON, Files.readString(solution));
            build.server().submit("two-sum", Language.JAVA, Bench.WRONG);
        }
        unitMillis = median(builds.getFirst(), build -> command(build, build.home(), judge, 0));
        System.out.printf(
                Locale.ROOT,
                "%s A unit is a warm Python verdict in the terminal: %.0f ms.%n%n",
                MachineInfo.description(),
                unitMillis);
        System.out.printf(
                "| what | where | this build | units | %s | ratio |%n",
                builds.size() > 1 ? builds.getLast().name() : "other");
        System.out.println("|---|---|--:|--:|--:|--:|");

        // Before the exercises, which would add judgements of other types to those that the years of data copy.
        Map<String, String> judgements =
                LargeJournalBench.storedJudgements(builds.getFirst().home());
        Map<InstalledBuild, BrowserDriver> browsers = new HashMap<>();
        try {
            if (parts.contains("browser")) {
                for (InstalledBuild build : builds) {
                    browsers.put(build, new BrowserDriver(build.server().address()));
                }
            }
            for (Drawn exercise : exercises) {
                judging(exercise, browsers);
            }
            reading("a day of data", browsers);
            if (parts.contains("commands") || parts.contains("pages")) {
                importYears(judgements);
                reading("years of data", browsers);
            }
        } finally {
            browsers.values().forEach(BrowserDriver::close);
        }
        if (parts.contains("start")) {
            row("the first page", "start", build -> median(build, WideBench::firstPage));
        }
    }

    private void judging(Drawn exercise, Map<InstalledBuild, BrowserDriver> browsers) throws InterruptedException {
        Map<InstalledBuild, String> submitted = new HashMap<>();
        // The editor opens a later stage only once every earlier one has passed.
        boolean inBrowser = !browsers.isEmpty() && exercise.isFirstStage();
        if (parts.contains("api") || inBrowser) {
            row(exercise.name(), "API, first", build -> {
                SubmissionTimeline timeline = build.server()
                        .explained(exercise.exercise(), exercise.language(), exercise.uniqueFiles(), () -> {});
                String verdict = timeline.judgement().path("verdict").asText();
                if (verdict.equals("AC") != exercise.passes()) {
                    throw new IOException("the verdict is " + verdict);
                }
                submitted.put(build, timeline.judgement().path("id").asText());
                return timeline.verdictMillis();
            });
        }
        if (parts.contains("terminal")) {
            row(exercise.name(), "terminal", build -> inTerminal(build, exercise));
        }
        if (inBrowser && submitted.size() == builds.size()) {
            row(exercise.name(), "browser", build -> of(browsers, build).resubmit(of(submitted, build)));
        }
    }

    private static <T> T of(Map<InstalledBuild, T> values, InstalledBuild build) {
        return Objects.requireNonNull(values.get(build));
    }

    private static double inTerminal(InstalledBuild build, Drawn exercise) throws IOException, InterruptedException {
        Path folder = build.newFolder();
        Path given = folder;
        for (Map.Entry<String, String> file : exercise.uniqueFiles().entrySet()) {
            Path written = Files.writeString(folder.resolve(file.getKey()), file.getValue());
            given = exercise.files().size() == 1 ? written : folder;
        }
        List<String> words = List.of("judge", "--no-explain", "--problem=" + exercise.exercise(), given.toString());
        return command(build, build.home(), words, exercise.passes() ? 0 : 1);
    }

    private void reading(String data, Map<InstalledBuild, BrowserDriver> browsers) throws InterruptedException {
        for (String line : parts.contains("commands") ? COMMANDS : List.<String>of()) {
            List<String> words = List.of(line.split(" "));
            row("`" + line + "`, " + data, "terminal", build -> command(build, build.home(), words, 0));
        }
        for (String path : parts.contains("pages") ? PAGES : List.<String>of()) {
            row(path + ", " + data, "HTTP", build -> median(build, _ -> page(build, path)));
            if (!browsers.isEmpty()) {
                row(path + ", " + data, "browser", build -> of(browsers, build).open(path));
            }
        }
    }

    private void importYears(Map<String, String> judgements) throws IOException, InterruptedException {
        Path export = builds.getFirst().newFolder().resolve("export.json");
        new GeneratedJournal(content, judgements).export(export);
        row(
                "`import`, years of data",
                "terminal",
                build -> command(build, build.home(), List.of("import", export.toString()), 0));
    }

    private static double command(InstalledBuild build, Path data, List<String> words, int expected)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        int exit = build.exitOf(data, words);
        if (exit != expected) {
            throw new IOException("the exit code is " + exit);
        }
        return Samples.millisSince(began);
    }

    private static double page(InstalledBuild build, String path) throws IOException, InterruptedException {
        long began = System.nanoTime();
        build.server().get(path);
        return Samples.millisSince(began);
    }

    private static double firstPage(InstalledBuild build) throws IOException, InterruptedException {
        long began = System.nanoTime();
        try (OnsiteServer server = build.start(build.newFolder())) {
            server.get("/problems");
            return Samples.millisSince(began);
        }
    }

    private static double median(InstalledBuild build, Timed timed) throws IOException, InterruptedException {
        var samples = new Samples();
        for (int i = 0; i < REPEATS; i++) {
            samples.add(timed.millis(build));
        }
        return samples.median();
    }

    private void row(String what, String where, Timed timed) throws InterruptedException {
        Map<InstalledBuild, Double> millis = new HashMap<>();
        try {
            for (InstalledBuild build : rows++ % 2 == 0 ? builds : builds.reversed()) {
                idle.await();
                millis.put(build, timed.millis(build));
            }
        } catch (IOException | PlaywrightException e) {
            hasFailures = true;
            System.out.printf(
                    "| %s | %s | failed: %s | | | |%n",
                    what,
                    where,
                    String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
            return;
        }
        double own = of(millis, builds.getFirst());
        double other = of(millis, builds.getLast());
        String comparison =
                builds.size() > 1 ? String.format(Locale.ROOT, "%.0f ms | %.2f", other, own / other) : "– | –";
        System.out.printf(
                Locale.ROOT, "| %s | %s | %.0f ms | %.1f | %s |%n", what, where, own, own / unitMillis, comparison);
    }
}
