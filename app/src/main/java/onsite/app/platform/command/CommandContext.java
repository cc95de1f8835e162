package onsite.app.platform.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import onsite.app.platform.context.Feature;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.RoundResults;
import onsite.app.platform.rounds.RoundScorer;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.UnsandboxedRunConsent;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Terminal;
import onsite.catalog.Decks;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.snapshot.ContentSnapshot;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.SchedulerSettings;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.localmodels.models.ModelStore;
import onsite.migrations.Migrations;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import onsite.runner.sandbox.HostFailure;
import org.jspecify.annotations.Nullable;

/// The environment and services of a CLI command.
///
/// @param content the folder that holds `problems/` and `cards/`
/// @param snapshot caches the parsed content, in the build folder; empty to parse it every time
/// @param features the exercise types
/// @param serversStore present if a server runs the command, because a process must open its database only once
public record CommandContext(
        Terminal terminal,
        Map<String, String> environment,
        Path userHome,
        Path content,
        Optional<Path> snapshot,
        Clock clock,
        List<Feature> features,
        Optional<Store> serversStore) {

    /// Whatever is parsed lazily belongs to one instance, so commands and servers of a process share it.
    private static final AtomicReference<@Nullable LoadedContent> LATEST_CONTENT = new AtomicReference<>();

    public CommandContext {
        features = List.copyOf(features);
        environment = Map.copyOf(environment);
    }

    public CommandContext(
            Terminal terminal,
            Map<String, String> environment,
            Path userHome,
            Path content,
            Optional<Path> snapshot,
            Clock clock,
            List<Feature> features) {
        this(terminal, environment, userHome, content, snapshot, clock, features, Optional.empty());
    }

    /// @throws onsite.app.platform.store.StoreException when the folder can't be used
    public DataFolder home() {
        return DataFolder.open(environment, userHome);
    }

    /// Opens the database in the data folder. The caller closes it.
    public Store openStore() {
        return serversStore.map(Store::retain).orElseGet(() -> Store.open(home().database(), migrations()));
    }

    /// Converts older data, with this content.
    public Migrations migrations() {
        return new Migrations(new ContentForMigrations(this));
    }

    public Instant now() {
        return clock.instant();
    }

    public PrintStream out() {
        return terminal.out();
    }

    public PrintStream err() {
        return terminal.err();
    }

    /// Standard input, if it's an interactive terminal.
    public Optional<InputStream> keyboard() {
        return "terminal".equals(System.getProperty("onsite.in")) ? Optional.of(System.in) : Optional.empty();
    }

    public RemoteCommandSender server() {
        return new RemoteCommandSender(terminal, environment, userHome, content);
    }

    /// The model store: in the data folder, unless `ONSITE_MODELS` names another folder.
    public ModelStore models() {
        String named = environment.getOrDefault("ONSITE_MODELS", "");
        return new ModelStore(named.isBlank() ? home().directory().resolve("models") : Path.of(named));
    }

    /// A program runner that opens on first use.
    public SharedProgramRunner programRunner() {
        return asking(this::settings);
    }

    /// A program runner that never prompts in the terminal.
    public SharedProgramRunner runnerForServer() {
        DataFolder home = home();
        return new SharedProgramRunner(
                () -> open(settings().forOnePerson()), new UnsandboxedRunConsent(() -> home, environment));
    }

    /// A program runner for `cores` concurrent timed runs.
    public SharedProgramRunner runnerForWorker(int cores) {
        ProgramRunnerSettings some = settings().withWorkers(cores);
        return new SharedProgramRunner(() -> open(some), new UnsandboxedRunConsent(this::home, environment, false));
    }

    /// Empty if the exercise doesn't exist or has no grader.
    public Optional<Grader> grader(ExerciseId exercise, LoadedContent everything, SharedProgramRunner shared) {
        return features.stream()
                .flatMap(feature -> feature.grader(exercise, everything, shared).stream())
                .findFirst();
    }

    public Report report(GradedSubmission graded, LoadedContent everything) {
        return Feature.report(features, graded, everything);
    }

    /// A program runner that always requires a sandbox, even if the data folder or the environment waives it.
    public SharedProgramRunner runnerForGroup() {
        return new SharedProgramRunner(
                () -> open(settings()), new UnsandboxedRunConsent(this::home, environment, false));
    }

    /// A program runner for a single submission: it opens faster and doesn't start other languages.
    public SharedProgramRunner runnerForOneSubmission(Language language) {
        return asking(() -> settings().forOneIn(language));
    }

    private SharedProgramRunner asking(Supplier<ProgramRunnerSettings> settings) {
        var waiver = new UnsandboxedRunConsent(this::home, environment);
        return new SharedProgramRunner(
                () -> open(settings.get().forOnePerson()),
                waiver,
                new UnsandboxedRunPrompt(waiver, terminal, keyboard()));
    }

    private ProgramRunnerSettings settings() {
        Path cache = home().cache();
        return ProgramRunnerSettings.in(cache).withToolchains(toolchains(cache)).withGo(go());
    }

    /// Keeps compiled toolchains with the build, so that a new data folder doesn't need its own. If
    /// the user can't write there, they go into the data folder.
    private Path toolchains(Path cache) {
        return Optional.ofNullable(System.getProperty("onsite.toolchains"))
                .map(Path::of)
                .or(() -> snapshot.map(Path::getParent)
                        .filter(Files::isWritable)
                        .map(build -> build.resolve("toolchains")))
                .orElse(cache);
    }

    private static ProgramRunner open(ProgramRunnerSettings settings) {
        try {
            return ProgramRunner.open(settings);
        } catch (FileAlreadyExistsException | AccessDeniedException e) { // they only name the path
            throw new BadInputException(
                    "The judge needs a folder that it can write to at "
                            + e.getFile()
                            + ". Move what's there, or change its permissions.",
                    e);
        } catch (IOException e) {
            throw new BadInputException(
                    HostFailure.behind(e)
                            .filter(HostFailure.DISK::equals)
                            .map(HostFailure::sentence)
                            .orElse("The judge can't use " + settings.cacheDir() + ": " + e.getMessage() + "."),
                    e);
        }
    }

    private Optional<Path> go() {
        return Optional.ofNullable(environment.get("ONSITE_GO"))
                .filter(named -> !named.isBlank())
                .map(Path::of);
    }

    /// Reads the problems from disk, bypassing the cache.
    ///
    /// @throws BadInputException if there are none
    public ProblemCatalog catalog() {
        requireProblems();
        return ProblemCatalog.read(content);
    }

    /// Loads all content.
    ///
    /// @throws BadInputException if there are no problems
    public LoadedContent loadContent() {
        requireProblems();
        return snapshot.map(this::cachedContent).orElseGet(() -> LoadedContent.read(content));
    }

    private LoadedContent cachedContent(Path file) {
        LoadedContent latest = LATEST_CONTENT.get();
        if (latest != null
                && latest.snapshot()
                        .filter(kept -> kept.file().equals(file) && kept.isCurrent(content))
                        .isPresent()) {
            return latest;
        }
        LoadedContent read = ContentSnapshot.read(content, file);
        LATEST_CONTENT.set(read);
        return read;
    }

    public PracticeHistory practice(LoadedContent everything, Journal journal) {
        return new PracticeHistory(
                journal,
                new MockRoundHistory(new MockEventLog(journal)),
                Feature.exercises(features, everything, journal),
                everything.interview(),
                new ReviewScheduler(SchedulerSettings.DEFAULT),
                ZoneId.systemDefault(),
                clock);
    }

    private void requireProblems() {
        if (!Files.isDirectory(content.resolve("problems"))) {
            throw new BadInputException("There are no problems at "
                    + content
                    + ". Run ./onsite, or set ONSITE_CONTENT to a folder that contains"
                    + " problems/.");
        }
    }

    /// @throws BadInputException if there are no card files
    public Decks decks() {
        return requireCards(Decks.read(content));
    }

    /// @throws BadInputException if there are no card files
    public Decks requireCards(Decks decks) {
        if (decks.decks().isEmpty() && decks.diagnostics().isEmpty()) {
            throw new BadInputException("There are no cards at "
                    + content
                    + ". Run ./onsite, or set ONSITE_CONTENT to a folder that contains"
                    + " cards/.");
        }
        return decks;
    }

    /// The results of one person's mock rounds.
    public RoundResults results(LoadedContent content, Journal journal) {
        var scorer = new RoundScorer(
                journal,
                content.catalog(),
                ExerciseStage::ids,
                id -> Feature.timing(features(), id, content),
                Feature.roundKinds(features())::measure);
        return new RoundResults(journal, scorer, clock());
    }
}
