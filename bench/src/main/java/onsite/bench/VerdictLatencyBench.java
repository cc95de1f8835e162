package onsite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import onsite.exercise.Language;

/// Measures the latency of single verdicts: in the browser, through the API and on the command line. The builds
/// alternate after every sample, and in which goes first.
final class VerdictLatencyBench {
    /// With the pause for an idle machine, at least half a second passes from saving to submitting.
    private static final Duration AFTER_SAVING = Duration.ofMillis(400);

    private static final String WARM_UP = "two-sum";
    private static final int WARM_UPS = 3;
    private static final int STARTED_EVERY = 4;
    private static final int PLANNED_MAX = 3;
    private static final Pattern PROBLEM_LINK = Pattern.compile("href=\"/problems/([a-z0-9-]+)");

    /// Onsite adds missing imports, and `javac` doesn't.
    private static final String IMPORTS = "import java.util.*; import java.util.function.*; import java.util.stream.*;";

    /// The minimum that makes a solution compile and start. It runs no tests.
    private static final String MAIN = """
            class Main { public static void main(String[] words) {} }
            class ListNode {
                int val; ListNode next;
                ListNode() {}
                ListNode(int v) { val = v; }
                ListNode(int v, ListNode n) { val = v; next = n; }
            }
            class TreeNode {
                int val; TreeNode left, right;
                TreeNode() {}
                TreeNode(int v) { val = v; }
                TreeNode(int v, TreeNode l, TreeNode r) { val = v; left = l; right = r; }
            }
            """;

    private final List<InstalledBuild> builds;
    private final Workload workload;
    private final List<Language> languages;
    private final BenchResults results;
    private final MachineIdleWaiter idle;
    private final Map<InstalledBuild, BrowserDriver> browsers = new HashMap<>();

    VerdictLatencyBench(
            List<InstalledBuild> builds,
            Workload workload,
            List<Language> languages,
            BenchResults results,
            MachineIdleWaiter idle) {
        this.builds = builds;
        this.workload = workload;
        this.languages = languages;
        this.results = results;
        this.idle = idle;
    }

    /// Leaves every problem prepared on both servers, whichever rows are wanted.
    void measure() throws InterruptedException {
        for (InstalledBuild build : builds) {
            for (Language language : languages) {
                results.attempt(build, () -> warmUp(build.server(), language));
            }
        }
        try {
            for (int i = 0; i < workload.problems().size(); i++) {
                solve(i);
            }
        } finally {
            browsers.values().forEach(BrowserDriver::close);
        }
    }

    private void warmUp(OnsiteServer onsite, Language language) throws IOException, InterruptedException {
        for (int i = 0; i < WARM_UPS; i++) {
            workload.submit(onsite, WARM_UP, language);
        }
    }

    private void solve(int index) throws InterruptedException {
        String problem = workload.problems().get(index);
        System.err.printf("problem %d: %s%n", index + 1, problem);
        // Shifts with each round, or a kind of problem would always get the same order.
        int turn = index + index / BenchOptions.KINDS;
        List<InstalledBuild> order = turn % 2 == 0 ? builds : builds.reversed();
        Language lead = languages.get(turn % languages.size());
        ResultRow first = first(order, problem, lead, (index + 1) % STARTED_EVERY == 0);
        for (Language language : languages) {
            for (InstalledBuild build : order) {
                results.attempt(build, () -> open(build, problem, language));
            }
            if (results.wantsAny(
                            PerformanceTarget.API,
                            PerformanceTarget.FOLLOW_UP,
                            PerformanceTarget.FLOOR,
                            PerformanceTarget.AGAIN)
                    || (language == lead && results.wantsAny(PerformanceTarget.FIRST))) {
                for (InstalledBuild build : order) {
                    api(build, problem, language, language == lead ? List.of(first) : List.of());
                }
            }
            if (results.wantsAny(PerformanceTarget.BROWSER)) {
                ResultRow row = results.row(PerformanceTarget.BROWSER, language.label());
                for (InstalledBuild build : order) {
                    results.attempt(build, () -> browser(build, problem, language, row), row);
                }
            }
        }
        if (results.wantsAny(PerformanceTarget.JUDGE)) {
            ResultRow row = results.row(PerformanceTarget.JUDGE, "");
            for (InstalledBuild build : order) {
                results.attempt(build, () -> command(build, problem, row), row);
            }
        }
    }

    private static void open(InstalledBuild build, String problem, Language language)
            throws IOException, InterruptedException {
        build.server().get("/problems/" + problem + "?language=" + language.id());
    }

    /// Both builds prepare the problem at once, which saves time and isn't measured.
    ///
    /// @param started whether it begins with `onsite start` instead of its page
    private ResultRow first(List<InstalledBuild> order, String problem, Language language, boolean started)
            throws InterruptedException {
        ResultRow row = results.row(PerformanceTarget.FIRST, started ? "started" : "opened");
        for (InstalledBuild build : order) {
            BenchResults.Step start = () -> {
                String folder = build.newFolder().resolve(problem).toString();
                build.run("start", problem, "--lang", language.id(), "--dir", folder);
            };
            results.attempt(build, started ? start : () -> open(build, problem, language), row);
        }
        for (InstalledBuild build : order) {
            results.attempt(
                    build,
                    () -> row.add(
                            build, rested(build.server(), problem, language).millis()),
                    row);
        }
        return row;
    }

    private OnsiteServer.Judged rested(OnsiteServer onsite, String problem, Language language)
            throws IOException, InterruptedException {
        idle.await();
        return workload.submit(onsite, problem, language);
    }

    /// @param firsts rows for which this is the later submission
    private void api(InstalledBuild build, String problem, Language language, List<ResultRow> firsts)
            throws InterruptedException {
        ResultRow api = results.row(PerformanceTarget.API, language.label());
        ResultRow followUp = results.row(PerformanceTarget.FOLLOW_UP, language.label());
        ResultRow floor = results.row(PerformanceTarget.FLOOR, language.label());
        ResultRow again = results.row(PerformanceTarget.AGAIN, language.label());
        BenchResults.Step step = () -> {
            OnsiteServer.Judged rested = rested(build.server(), problem, language);
            if (results.wantsAny(PerformanceTarget.AGAIN)) {
                again.add(
                        build,
                        workload.submit(build.server(), problem, language).millis());
                again.addBaseline(build, rested.millis());
            }
            api.add(build, rested.millis());
            followUp.add(build, rested.followUpMillis());
            floor.add(build, rested.millis());
            firsts.forEach(row -> row.addBaseline(build, rested.millis()));
            if (!build.isOwn()) {
                builds.forEach(each -> floor.addBaseline(each, rested.floorMillis()));
            }
            System.err.printf(
                    Locale.ROOT,
                    "  %s, %s: %.0f ms through the API; compiling and own time %.0f ms%n",
                    language.label(),
                    build.name(),
                    rested.millis(),
                    rested.floorMillis());
        };
        results.attempt(build, step, api, followUp, floor, again);
    }

    private void browser(InstalledBuild build, String problem, Language language, ResultRow row)
            throws IOException, InterruptedException {
        String address = build.server().address();
        BrowserDriver candidate = browsers.computeIfAbsent(build, _ -> new BrowserDriver(address));
        candidate.write(problem, language, workload.source(problem, language));
        Thread.sleep(AFTER_SAVING);
        idle.await();
        row.add(build, candidate.submit());
    }

    /// Always in Java. Skips another checkout that doesn't have `--no-explain`.
    private void command(InstalledBuild build, String problem, ResultRow row) throws IOException, InterruptedException {
        if (!build.isOwn() && !build.hasNoExplain()) {
            return;
        }
        Path folder = build.newFolder();
        Path file = folder.resolve(Language.JAVA.fileName());
        Files.writeString(file, workload.source(problem, Language.JAVA));
        if (!languages.contains(Language.JAVA)) {
            open(build, problem, Language.JAVA);
        }
        idle.await();
        long began = System.nanoTime();
        build.run("judge", "--no-explain", "--problem", problem, file.toString());
        row.add(build, Samples.millisSince(began));

        Files.writeString(file, IMPORTS + Files.readString(file));
        Path main = Files.writeString(folder.resolve("Main.java"), MAIN);
        Path tools = Path.of(System.getProperty("java.home"), "bin");
        idle.await();
        began = System.nanoTime();
        Subprocesses.run(tools.resolve("javac").toString(), file.toString(), main.toString());
        Subprocesses.run(tools.resolve("java").toString(), "-cp", folder.toString(), "Main");
        row.addBaseline(build, Samples.millisSince(began));
    }

    /// Submits to a problem of each kind on an extra server, which has no reason to expect any of them.
    void unopened(InstalledBuild build, ResultRow row) throws IOException, InterruptedException {
        Language language = languages.getFirst();
        try (OnsiteServer onsite = build.start(build.newFolder())) {
            warmUp(onsite, language);
            for (String problem :
                    workload.problems().stream().limit(BenchOptions.KINDS).toList()) {
                row.add(build, rested(onsite, problem, language).millis());
                row.addBaseline(build, rested(onsite, problem, language).millis());
            }
        }
    }

    /// Submits to the problems on a new plan's first day, without opening them. Uses an extra
    /// server, which hasn't prepared any of them.
    void planned(InstalledBuild build, ResultRow row) throws IOException, InterruptedException {
        Language language = languages.getFirst();
        try (OnsiteServer onsite = build.start(build.newFolder())) {
            warmUp(onsite, language);
            LocalDate interview = LocalDate.now(ZoneId.systemDefault()).plusDays(30);
            onsite.form("/plan", Map.of("date", interview.toString(), "hours", "4"));
            List<String> problems = PROBLEM_LINK
                    .matcher(onsite.get("/today"))
                    .results()
                    .map(link -> link.group(1))
                    .filter(slug -> !slug.equals(WARM_UP))
                    .filter(slug -> Files.exists(workload.file(slug, language)))
                    .distinct()
                    .limit(PLANNED_MAX)
                    .toList();
            if (problems.isEmpty()) {
                throw new IOException("today's plan has no coding problem");
            }
            for (String problem : problems) {
                row.add(build, rested(onsite, problem, language).millis());
                row.addBaseline(build, rested(onsite, problem, language).millis());
            }
        }
    }
}
