package onsite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import onsite.exercise.Language;

/// Measures pages, an import and crashes with [GeneratedJournal]. A measurement that takes too long
/// is cut off, and its row says so.
///
/// @param patience multiplies the timeouts
record LargeJournalBench(Path root, Path home, GeneratedJournal data, TargetComparisonTable table, int patience) {
    private static final List<String> PAGES = List.of(
            "/today",
            "/practice",
            "/problems",
            "/problems/two-sum",
            "/problems/two-sum/submissions",
            "/submissions",
            "/review",
            "/progress",
            "/plan",
            "/roadmap",
            "/applications",
            "/offers",
            "/day",
            "/mocks",
            "/questions",
            "/questions/url-shortener",
            "/stories",
            "/practice/card",
            "/search?q=exercise",
            "/setup");
    private static final String DRAFT = "/api/v1/drafts/two-sum/java";
    private static final int VISITS = 3;
    private static final int STARTS = 5;
    private static final int USUAL_SAVES = 50;
    private static final int BROWSERS = 50;
    private static final int KILLS = 30;
    private static final int SUBMISSIONS_A_KILL = 4;

    /// A tenth of the 108 s that it once took.
    private static final double IMPORT_SECONDS = 10.8;

    private Path database() {
        return home.resolve("onsite.db");
    }

    /// Deletes the database, but keeps the cache.
    private void empty() throws IOException {
        for (String ending : List.of("", "-wal", "-shm")) {
            Files.deleteIfExists(Path.of(database() + ending));
        }
    }

    private Deadline within(int seconds) {
        return Deadline.in(Duration.ofSeconds((long) seconds * patience));
    }

    /// Imports into an empty database, while its server saves a draft ten times a second.
    void importing() throws IOException, InterruptedException {
        Path file = home.resolve("export.json");
        data.export(file);
        empty();
        try (OnsiteServer onsite = OnsiteServer.start(root, home)) {
            onsite.save(DRAFT, "warm", within(10));
            double before =
                    MachineInfo.childrenCpuSeconds(ProcessHandle.current().pid());
            Deadline deadline = within(20);
            Process process = OnsiteServer.command(root, home, "import", file.toString());
            var saves = new Samples();
            boolean saved;
            do {
                long began = System.nanoTime();
                saved = onsite.save(DRAFT, "edit " + began, deadline.plus(Duration.ofSeconds(1)));
                saves.addSince(began);
            } while (!process.waitFor(100, TimeUnit.MILLISECONDS) && saved && !deadline.isOver());
            boolean cutOff = process.isAlive();
            if (process.destroyForcibly().waitFor() != 0 && !cutOff) {
                throw new IOException("the import failed: " + OnsiteServer.output(home));
            }
            double cpu = MachineInfo.childrenCpuSeconds(ProcessHandle.current().pid()) - before;
            table.row(
                    "import of " + (Files.size(file) >> 20) + " MB, processor time",
                    (cutOff ? "cut off after " : "") + seconds(cpu * 1000),
                    "≤ " + IMPORT_SECONDS + " s",
                    !cutOff && cpu <= IMPORT_SECONDS);
            table.row(
                    "slowest save during the import",
                    (cutOff ? "at least " : "") + seconds(saves.millis(1)),
                    "≤ 1 s",
                    !cutOff && saved && saves.millis(1) <= 1_000);
            onsite.kill();
        }
        Files.delete(file);
    }

    /// The latest one with each verdict.
    static Map<String, String> storedJudgements(Path home) throws SQLException {
        Map<String, String> judgements = new HashMap<>();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + home.resolve("onsite.db"));
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select verdict, judgement from judgements order by at")) {
            while (row.next()) {
                judgements.put(row.getString(1), row.getString(2));
            }
        }
        return judgements;
    }

    private void fill(GeneratedJournal journal) throws IOException, InterruptedException, SQLException {
        empty();
        OnsiteServer.command(root, home, "export", "-").waitFor();
        journal.fill(database());
    }

    /// Replaces the database, and returns the table of [PageGrowthBench].
    String growth() throws IOException, InterruptedException, SQLException {
        return PageGrowthBench.table(measureGrowth(1), measureGrowth(10));
    }

    private PageGrowthBench measureGrowth(int factor) throws IOException, InterruptedException, SQLException {
        fill(new GeneratedJournal(PageGrowthBench.CARDS * factor, PageGrowthBench.PROBLEMS * factor));
        try (OnsiteServer onsite = OnsiteServer.start(root, home)) {
            var bench = new PageGrowthBench(onsite);
            bench.run(within(60));
            onsite.killAll();
            return bench;
        }
    }

    /// Leaves the large journal in the database.
    void pages() throws IOException, InterruptedException, ExecutionException, SQLException {
        empty();
        double withoutData = firstPage();
        fill(data);
        System.err.println("size on disk: " + (Files.size(database()) >> 20) + " MB");
        double withData = firstPage();
        table.row(
                "first page after a start (`/today`)",
                seconds(withData) + ", and " + seconds(withoutData) + " without data",
                "≤ 1.3× as long",
                withData <= 1.3 * withoutData);
        try (OnsiteServer onsite = OnsiteServer.start(root, home)) {
            onsite.visit("/today", within(6));
            everyPage(onsite);
            crowd(onsite);
            onsite.kill();
        }
    }

    /// The median of several starts, in milliseconds.
    private double firstPage() throws IOException, InterruptedException {
        var starts = new Samples();
        for (int i = 0; i < STARTS; i++) {
            try (OnsiteServer onsite = OnsiteServer.start(root, home)) {
                long began = System.nanoTime();
                onsite.visit("/today", within(10));
                starts.addSince(began);
                onsite.killAll();
            }
        }
        return starts.median();
    }

    /// Saves a draft without a pause, before and while one problem's code is erased.
    void erasing() throws IOException, InterruptedException, ExecutionException {
        try (OnsiteServer onsite = OnsiteServer.start(root, home);
                var thread = Executors.newSingleThreadExecutor()) {
            onsite.visit("/today", within(10));
            var usual = new Samples();
            for (int i = 0; i < USUAL_SAVES; i++) {
                save(onsite, usual);
            }
            var during = new Samples();
            Future<Boolean> erased =
                    thread.submit(() -> onsite.post("/trash/erase?type=code&id=problem:coin-change", "", within(60)));
            do {
                save(onsite, during);
            } while (!erased.isDone());
            table.row(
                    "slowest save during an erasure",
                    seconds(during.millis(1)) + ", and " + seconds(usual.millis(1)) + " before it",
                    "≤ 3× as long",
                    erased.get() && during.millis(1) <= 3 * usual.millis(1));
            onsite.kill();
        }
    }

    private void save(OnsiteServer onsite, Samples saves) throws IOException, InterruptedException {
        long began = System.nanoTime();
        onsite.save(DRAFT, "edit " + began, within(60));
        saves.addSince(began);
    }

    /// A new entry before each visit makes the server rank the exercises again.
    private void everyPage(OnsiteServer onsite) throws IOException, InterruptedException {
        Deadline deadline = within(10);
        double slowest = 0;
        String where = "";
        for (String page : PAGES) {
            var visits = new Samples();
            for (int i = 0; i < VISITS; i++) {
                onsite.addWin(deadline);
                long began = System.nanoTime();
                if (!onsite.visit(page, deadline)) {
                    row("slowest page", false, Math.max(slowest, Samples.millisSince(began)), "", 300);
                    return;
                }
                visits.addSince(began);
            }
            System.err.printf(
                    Locale.ROOT, "%s: %.0f ms, at most %.0f ms%n", page, visits.millis(0.5), visits.millis(1));
            if (visits.millis(0.5) > slowest) {
                slowest = visits.millis(0.5);
                where = " (`" + page + "`)";
            }
        }
        row("slowest page", true, slowest, where, 300);
    }

    /// Requests the pages from 50 clients at once.
    private void crowd(OnsiteServer onsite) throws IOException, InterruptedException, ExecutionException {
        Deadline deadline = within(4);
        onsite.addWin(deadline);
        long began = System.nanoTime();
        boolean shown = true;
        try (var threads = Executors.newFixedThreadPool(BROWSERS)) {
            List<Callable<Boolean>> visits = new ArrayList<>();
            for (int i = 0; i < BROWSERS; i++) {
                String page = PAGES.get(i % PAGES.size());
                visits.add(() -> onsite.visit(page, deadline));
            }
            for (Future<Boolean> visit : threads.invokeAll(visits)) {
                shown &= visit.get();
            }
        }
        row(BROWSERS + " browsers at once, until the last has its page", shown, Samples.millisSince(began), "", 1_000);
    }

    /// @param end of the whole run
    void kills(Workload workload, Deadline end) throws IOException, InterruptedException, SQLException {
        int kills = 0;
        for (; kills < KILLS && !end.plus(Duration.ofSeconds(-8)).isOver(); kills++) {
            try (OnsiteServer onsite = OnsiteServer.start(root, home)) {
                for (int i = 0; i < SUBMISSIONS_A_KILL; i++) {
                    String problem =
                            workload.problems().get(i % workload.problems().size());
                    String source = workload.source(problem, Language.JAVA);
                    onsite.submitAsync(problem, Language.JAVA, Map.of(Language.JAVA.fileName(), source));
                }
                onsite.kill();
            }
        }
        int waiting = waiting();
        long began = System.nanoTime();
        try (OnsiteServer onsite = OnsiteServer.start(root, home)) {
            while (waiting() > 0 && !end.isOver()) {
                Thread.sleep(500);
            }
            int left = waiting();
            table.row(
                    "after " + kills + " kills, " + waiting + " waiting submissions are judged",
                    (left > 0 ? left + " still waited after " : "") + seconds(Samples.millisSince(began)),
                    "≤ 60 s after " + KILLS + " kills",
                    left == 0 && kills == KILLS && Samples.millisSince(began) <= 60_000);
            onsite.kill();
        }
    }

    private int waiting() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database());
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "select (select count(*) from submissions) - count(*) from judgements")) {
            row.next();
            return row.getInt(1);
        }
    }

    private void row(String what, boolean finished, double millis, String note, int barMillis) {
        table.row(
                what,
                (finished ? "" : "cut off after ") + seconds(millis) + note,
                "< " + seconds(barMillis),
                finished && millis < barMillis);
    }

    private static String seconds(double millis) {
        return String.format(Locale.ROOT, millis < 10_000 ? "%.2f s" : "%.1f s", millis / 1000);
    }
}
