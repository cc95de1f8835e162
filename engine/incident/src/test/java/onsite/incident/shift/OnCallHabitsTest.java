package onsite.incident.shift;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;
import onsite.incident.drill.TestDrills;
import onsite.incident.live.LiveShop;
import onsite.incident.live.ShopException;
import onsite.incident.live.ShopLauncher;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Plays drills in real shops with scripted candidates. No habit may be rated better than HARD, a careful run has to be
/// GOOD or EASY, and [DebriefChecker] has to agree with every action's debrief.
/// Run it with `mvn -pl engine/incident -am test -Dtest=OnCallHabitsTest -Dsurefire.failIfNoSpecifiedTests=false`,
/// and any of these properties:
///
/// - `habits.folder`: for the saved shifts, `progress.txt` and `report.txt`. A saved shift isn't played again.
/// - `habits.minutes`: for how long new shops start. With 0, it only rates the saved shifts.
/// - `habits.shops`: how many run at once. Two cores manage about seven, and more cause failures of their own.
/// - `habits.drills`, `habits.seeds`, `habits.scripts`: separated by commas. The scripts are `careful`, `menu`,
///   `listed`, `rollback` and `restart`, whose first part also serves as the habit of doing nothing.
@Tag("benchmark")
@Timeout(4 * 3600)
class OnCallHabitsTest {
    private static final int SEEDS = 5;
    private static final Path FOLDER = Path.of(System.getProperty("habits.folder", "target/habits"));
    private static final List<String> ALL_DRILLS =
            DrillCatalog.read(Path.of("../../content").toAbsolutePath().normalize()).drills().keySet().stream()
                    .map(Slug::text)
                    .toList();
    private static final List<String> DRILLS = property("habits.drills").orElse(ALL_DRILLS);
    private static final List<String> SCRIPTS =
            property("habits.scripts").orElse(List.of("careful", "menu", "listed", "rollback", "restart"));

    private record Job(String slug, int seed, String script) {
        String fileName() {
            return SavedShift.fileName(slug, seed, script);
        }
    }

    private static Optional<List<String>> property(String name) {
        return Optional.ofNullable(System.getProperty(name)).map(value -> List.of(value.split(",", -1)));
    }

    @Test
    void onlyCarefulShiftsAreRatedWellAndDebriefsMatchTheCounts(@TempDir Path shops) throws Exception {
        Files.createDirectories(FOLDER);
        List<String> problems = new ArrayList<>();
        int minutes = Integer.getInteger("habits.minutes", 60);
        if (minutes > 0) {
            problems.addAll(playAll(shops, Instant.now().plus(Duration.ofMinutes(minutes))));
        }
        List<SavedShift> shifts = saved();
        var report = new HabitsReport();
        shifts.forEach(report::add);
        Files.write(FOLDER.resolve("report.txt"), report.lines());
        problems.addAll(report.problems());

        assertThat(shifts).as("shifts in %s", FOLDER).isNotEmpty();
        assertThat(problems).as("see report.txt in %s", FOLDER).isEmpty();
    }

    private static List<SavedShift> saved() throws Exception {
        var shifts = new ArrayList<SavedShift>();
        for (Job job : jobs()) {
            Path file = FOLDER.resolve(job.fileName());
            if (Files.exists(file)) {
                shifts.add(SavedShift.read(file));
                if (job.script().equals("restart")) {
                    shifts.add(doingNothing(shifts.getLast()));
                }
            }
        }
        return shifts;
    }

    /// Stops a habit's shift just before its first action, which saves a shop.
    private static SavedShift doingNothing(SavedShift habit) {
        var events = new ArrayList<>(habit.events().stream()
                .takeWhile(event -> !(event instanceof ShiftEvent.Action || event instanceof ShiftEvent.End))
                .toList());
        int second = events.getLast().second();
        events.add(new ShiftEvent.End(second, ShiftEvent.Ending.STOPPED));
        events.add(ShiftRecorder.rightCause(habit.shift().drill(), second));
        return new SavedShift(habit.slug(), habit.seed(), "nothing", events);
    }

    /// Every drill gets one seed before any gets a second. Listed actions are played on the first only.
    private static List<Job> jobs() {
        Optional<List<String>> seeds = property("habits.seeds");
        var jobs = new ArrayList<Job>();
        for (int round = 0; round < seeds.map(List::size).orElse(SEEDS); round++) {
            for (String slug : DRILLS) {
                int seed = seeds.isPresent()
                        ? Integer.parseInt(seeds.get().get(round))
                        : 1 + (ALL_DRILLS.indexOf(slug) + round) % SEEDS;
                for (String script : SCRIPTS) {
                    if (script.equals("listed")) {
                        int shops = round == 0
                                ? ScriptedCandidate.shops(TestDrills.drill(slug))
                                        .size()
                                : 0;
                        IntStream.rangeClosed(1, shops).forEach(n -> jobs.add(new Job(slug, seed, "listed-" + n)));
                    } else {
                        jobs.add(new Job(slug, seed, script));
                    }
                }
            }
        }
        return jobs;
    }

    /// Returns the errors of shops that broke.
    private static List<String> playAll(Path shops, Instant lastStart) throws Exception {
        Path cache = Path.of("target/runner").toAbsolutePath();
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        var errors = new ArrayList<String>();
        try (ProgramRunner runner = ProgramRunner.open(ProgramRunnerSettings.in(cache)
                        .withToolchains(toolchains)
                        .forOneIn(Language.JAVA));
                ExecutorService players = Executors.newFixedThreadPool(Integer.getInteger("habits.shops", 7))) {
            var launcher = new ShopLauncher(runner, Clock.systemUTC());
            List<Callable<Optional<String>>> plays = jobs().stream()
                    .<Callable<Optional<String>>>map(job -> () -> play(job, launcher, shops, lastStart))
                    .toList();
            for (Future<Optional<String>> played : players.invokeAll(plays)) {
                played.get().ifPresent(errors::add);
            }
        }
        return errors;
    }

    private static Optional<String> play(Job job, ShopLauncher launcher, Path shops, Instant lastStart)
            throws Exception {
        Drill drill = TestDrills.drill(job.slug()).drawn(job.seed());
        while (Instant.now().isBefore(lastStart) && !Files.exists(FOLDER.resolve(job.fileName()))) {
            try (LiveShop shop = launcher.start(drill, Files.createTempDirectory(shops, "shop"))) {
                log(job, "started");
                List<ShiftEvent> events = new ScriptedCandidate(drill, job.seed(), shop).play(job.script());
                new SavedShift(job.slug(), job.seed(), job.script(), events).write(FOLDER);
                log(job, "saved after " + shop.now() + " s");
            } catch (ShopException e) {
                log(job, e.reason() + ": " + e.sentence());
                if (e.reason() != ShopException.Reason.BUSY) {
                    return Optional.of(job.fileName() + ": " + e.sentence());
                }
            } catch (RuntimeException e) {
                log(job, e.toString());
                throw e;
            }
        }
        return Optional.empty();
    }

    private static synchronized void log(Job job, String text) throws IOException {
        Files.writeString(
                FOLDER.resolve("progress.txt"),
                Instant.now() + " " + job.fileName() + " " + text + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
