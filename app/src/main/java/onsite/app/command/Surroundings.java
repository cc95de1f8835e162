package onsite.app.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.desk.Feature;
import onsite.app.practice.PracticeHistory;
import onsite.app.rounds.PastRounds;
import onsite.app.store.Home;
import onsite.app.store.Journal;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.submissions.Waiver;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Terminal;
import onsite.catalog.Catalog;
import onsite.catalog.Decks;
import onsite.catalog.snapshot.Content;
import onsite.catalog.snapshot.Snapshot;
import onsite.coach.memory.Schedule;
import onsite.coach.memory.Scheduler;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.listening.models.Models;
import onsite.workshop.Workshop;
import onsite.workshop.WorkshopSettings;
import onsite.workshop.sandbox.MachineTrouble;

/// The environment and services of a CLI command.
///
/// @param content the folder that holds `problems/` and `cards/`
/// @param snapshot caches the parsed content, in the build folder; empty to parse it every time
/// @param features the exercise types
public record Surroundings(
        Terminal terminal,
        Map<String, String> environment,
        Path userHome,
        Path content,
        Optional<Path> snapshot,
        Clock clock,
        List<Feature> features) {

    public Surroundings {
        features = List.copyOf(features);
        environment = Map.copyOf(environment);
    }

    /// @throws onsite.app.store.StoreException when the folder can't be used
    public Home home() {
        return Home.open(environment, userHome);
    }

    /// Standard input, if it's an interactive terminal.
    public Optional<InputStream> keyboard() {
        return Optional.of(System.in).filter(_ -> "terminal".equals(System.getProperty("onsite.in")));
    }

    public ServerClient server() {
        return new ServerClient(terminal, environment, userHome, content);
    }

    /// The model store: in the data folder, unless `ONSITE_MODELS` names another folder.
    public Models models() {
        String named = environment.getOrDefault("ONSITE_MODELS", "");
        return new Models(named.isBlank() ? home().directory().resolve("models") : Path.of(named));
    }

    /// A program runner that opens on first use.
    public SharedWorkshop workshop() {
        return asking(this::settings);
    }

    /// A program runner that never prompts in the terminal.
    public SharedWorkshop workshopForServer() {
        Home home = home();
        return new SharedWorkshop(() -> open(settings().forOnePerson()), new Waiver(() -> home, environment));
    }

    /// A program runner for `cores` concurrent timed runs.
    public SharedWorkshop workshopForWorker(int cores) {
        WorkshopSettings some = settings().withWorkers(cores);
        return new SharedWorkshop(() -> open(some), new Waiver(this::home, environment, false));
    }

    /// Empty if the exercise doesn't exist or has no grader.
    public Optional<Grader> grader(ExerciseId exercise, Content everything, SharedWorkshop shared) {
        return features.stream()
                .flatMap(feature -> feature.grader(exercise, everything, shared).stream())
                .findFirst();
    }

    /// A program runner that always requires a sandbox, even if the data folder or the environment waives it.
    public SharedWorkshop workshopForGroup() {
        return new SharedWorkshop(() -> open(settings()), new Waiver(this::home, environment, false));
    }

    /// A program runner for a single submission: it opens faster and doesn't start other languages.
    public SharedWorkshop workshopForOneIn(Language language) {
        return asking(() -> settings().forOneIn(language));
    }

    private SharedWorkshop asking(Supplier<WorkshopSettings> settings) {
        var waiver = new Waiver(this::home, environment);
        return new SharedWorkshop(
                () -> open(settings.get().forOnePerson()), waiver, new SandboxQuestion(waiver, terminal, keyboard()));
    }

    private WorkshopSettings settings() {
        Path cache = home().cache();
        return WorkshopSettings.in(cache).withToolchains(toolchains(cache)).withGo(go());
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

    private static Workshop open(WorkshopSettings settings) {
        try {
            return Workshop.open(settings);
        } catch (FileAlreadyExistsException | AccessDeniedException e) { // they only name the path
            throw new BadInput(
                    "The judge needs a folder that it can write to at "
                            + e.getFile()
                            + ". Move what's there, or change its permissions.",
                    e);
        } catch (IOException e) {
            throw new BadInput(
                    MachineTrouble.behind(e)
                            .filter(MachineTrouble.DISK::equals)
                            .map(MachineTrouble::sentence)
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
    /// @throws BadInput if there are none
    public Catalog catalog() {
        requireProblems();
        return Catalog.read(content);
    }

    /// Loads all content.
    ///
    /// @throws BadInput if there are no problems
    public Content everything() {
        requireProblems();
        return snapshot.map(file -> Snapshot.read(content, file)).orElseGet(() -> Content.read(content));
    }

    public PracticeHistory practice(Content everything, Journal journal) {
        return new PracticeHistory(
                journal,
                new PastRounds(journal.sessions()),
                Feature.exercises(features, everything, journal),
                new Scheduler(Schedule.DEFAULT),
                ZoneId.systemDefault(),
                clock);
    }

    private void requireProblems() {
        if (!Files.isDirectory(content.resolve("problems"))) {
            throw new BadInput("There are no problems at "
                    + content
                    + ". Run ./onsite, or set ONSITE_CONTENT to a folder that contains"
                    + " problems/.");
        }
    }

    /// @throws BadInput if there are no card files
    public Decks decks() {
        return requireCards(Decks.read(content));
    }

    /// @throws BadInput if there are no card files
    public Decks requireCards(Decks decks) {
        if (decks.decks().isEmpty() && decks.diagnostics().isEmpty()) {
            throw new BadInput("There are no cards at "
                    + content
                    + ". Run ./onsite, or set ONSITE_CONTENT to a folder that contains"
                    + " cards/.");
        }
        return decks;
    }
}
