package onsite.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.runner.java.JavaToolchain;
import onsite.runner.java.JavacProcessPool;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.LanguageRegistry;
import onsite.runner.language.LanguageSupport;
import onsite.runner.language.Lazy;
import onsite.runner.language.StdioLanguages;
import onsite.runner.language.Toolchain;
import onsite.runner.postgres.PostgresPool;
import onsite.runner.run.StdioRunner;
import onsite.runner.sandbox.ExecutableFinder;
import onsite.runner.sandbox.HostFailure;
import onsite.runner.sandbox.ProcessDeadline;
import onsite.runner.sandbox.Sandbox;
import onsite.runner.sandbox.SandboxSelector;
import onsite.runner.sandbox.SandboxSpec;
import onsite.runner.sandbox.SandboxedProcess;
import onsite.runner.sandbox.SharedLibraries;
import onsite.runner.selftest.Capability;
import onsite.runner.selftest.InstallationSelector;
import onsite.runner.selftest.TestedLanguage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Schedules and runs all untrusted programs: [#acquire] waits for a slot. All kinds of exercises share one queue.
///
/// At most one timed program runs per worker. Separate bounded pools run slow untimed programs
/// ([ExecutionSlot#moveToUntimedPool]) and explanations of verdicts ([ExecutionSlot#explain]), so neither delays anyone
/// else's verdict. Owns the warm processes. Thread-safe.
public final class ProgramRunner implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ProgramRunner.class);

    /// A system property for tests that start many servers; see [#isLazy].
    public static final String LAZY = "onsite.lazyLanguages";

    /// Untimed programs per worker. They also wait for compilers and process starts, so one alone doesn't keep a
    /// core busy.
    private static final int UNTIMED_PER_WORKER = 2;

    private final Path cache;
    private final Sandbox sandbox;
    private final List<String> warnings;
    private final JavaToolchain jdk;
    private final JavacProcessPool compiler;
    private final LanguageHost best;
    private final Lazy<Optional<LanguageHost>> fallback;
    private final Map<Language, TestedLanguage> languages = new EnumMap<>(Language.class);
    private final PostgresPool postgres;
    private final ExecutionSlot.Tools tools;
    private final PriorityWorkerSemaphore verdicts;
    private final ExecutorService warming = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("warming-", 1).factory());

    private ProgramRunner(LanguageHost best, List<String> warnings) throws IOException {
        ProgramRunnerSettings settings = best.settings();
        SharedLibraries libraries = best.libraries();
        Path toolchains = settings.toolchains();
        this.cache = settings.cacheDir();
        this.warnings = warnings;
        this.best = best;
        this.fallback = new Lazy<>(() -> openFallback(best));
        var selectors = new EnumMap<Language, InstallationSelector>(Language.class);
        for (Language language : Language.PROGRAMMING) {
            InstallationSelector selector = selectors.computeIfAbsent(
                    LanguageRegistry.runtimeOf(language),
                    runtime -> new InstallationSelector(LanguageRegistry.of(runtime), best, fallback));
            languages.put(language, new TestedLanguage(language, selector));
        }
        LanguageHost host = workingHost(support(Language.JAVA)).orElse(best);
        this.sandbox = host.sandbox();
        this.jdk = host.jdk();
        this.compiler = host.javac();
        this.postgres = new PostgresPool(best.sandbox(), libraries, toolchains);
        this.tools = new ExecutionSlot.Tools(
                new StdioLanguages(
                        host,
                        language -> support(language).stdio(Capability.PROGRAMS),
                        language -> support(language).stdio(Capability.NETWORKING)),
                new StdioRunner(sandbox, libraries),
                sandbox,
                cache,
                toolchains,
                new PriorityWorkerSemaphore(UNTIMED_PER_WORKER * settings.workers()),
                new PriorityWorkerSemaphore(settings.workers()));
        this.verdicts = new PriorityWorkerSemaphore(settings.workers());
    }

    private static Optional<LanguageHost> openFallback(LanguageHost best) throws IOException {
        Optional<Sandbox> sandbox = SandboxSelector.openFallback(best.sandbox(), best.toolchains(), best.libraries());
        return sandbox.isEmpty()
                ? Optional.empty()
                : Optional.of(LanguageHost.open(best.settings(), sandbox.get(), best.libraries()));
    }

    /// Test generators and checkers are Java programs, so every language needs a sandbox in which Java works.
    private static Optional<LanguageHost> workingHost(TestedLanguage java) {
        try {
            var _ = java.current();
        } catch (IOException | UncheckedIOException e) {
            log.debug("Java fails its self-test", e); // whoever needs Java tries again, and gets the cause
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return java.host();
    }

    /// Finds the toolchains and a sandbox, and starts warming them up.
    ///
    /// @throws IOException if the cache folder can't be used
    public static ProgramRunner open(ProgramRunnerSettings settings) throws IOException {
        Files.createDirectories(settings.cacheDir());
        var libraries = new SharedLibraries(settings.toolchains());
        List<String> warnings = Collections.synchronizedList(new ArrayList<>());
        Sandbox sandbox = SandboxSelector.open(settings.toolchains(), libraries, warnings);
        var runner = new ProgramRunner(LanguageHost.open(settings, sandbox, libraries), warnings);
        if (!isLazy()) {
            runner.warm(settings.only());
        }
        return runner;
    }

    /// Whether nothing is started in advance: the program runner, each language, and a problem's tests wait until
    /// they're first used.
    public static boolean isLazy() {
        return Boolean.getBoolean(LAZY);
    }

    private void warm(Optional<Language> only) {
        if (only.orElse(Language.JAVA) == Language.JAVA) {
            warming.execute(() -> warmed("javac", compiler::warmUp));
        }
        for (LanguageSupport language : languages()) {
            // Few people use any one of the others, so those start when somebody opens a problem in them.
            if (only.map(language.language()::equals).orElse(language.language().isCore())) {
                warming.execute(() -> warmed(language.language().label(), language::warmUp));
            }
        }
    }

    private interface WarmUp {
        void run() throws IOException, InterruptedException;
    }

    private void warmed(String name, WarmUp warmUp) {
        try {
            warmUp.run();
        } catch (IOException | RuntimeException e) {
            if (warming.isShutdown()) {
                return; // what was being started has been ended
            }
            log.warn("{} could not be warmed up: {}", name, e.getMessage());
            warnings.add(name + " could not be warmed up: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Waits for a free slot. Users are served round-robin, however many programs each has queued.
    public ExecutionSlot acquire(JudgingListener progress) throws InterruptedException {
        verdicts.acquire(progress.owner(), progress::queued);
        return new ExecutionSlot(tools, progress, Optional.of(verdicts));
    }

    /// Returns a slot for background work once a worker is idle. It holds no permit, so ask for a new one before
    /// each step.
    public ExecutionSlot awaitIdleSlot() throws InterruptedException {
        verdicts.awaitIdle();
        return new ExecutionSlot(tools, JudgingListener.NONE, Optional.empty());
    }

    /// Whether anything is queued for a verdict or an explanation.
    public boolean someoneWaits() {
        return verdicts.someoneWaits()
                || tools.patient().someoneWaits()
                || tools.explaining().someoneWaits();
    }

    /// The sandbox's description, such as `bubblewrap+cgroup1`.
    public String sandbox() {
        return sandbox.description();
    }

    /// The description of the sandbox that this language runs in, which may be the fallback.
    public String sandbox(Language language) {
        return Optional.ofNullable(languages.get(language))
                .flatMap(TestedLanguage::host)
                .orElse(best)
                .sandbox()
                .description();
    }

    /// Whether the sandbox is safe for untrusted code. Unlike [#environment], this detects no languages.
    public boolean isolates() {
        return sandbox.isolates();
    }

    /// Whether the sandbox can start a shell right now.
    boolean startsPrograms() throws IOException, InterruptedException {
        var shell = SandboxSpec.shell(Path.of("/bin/sh"), "exit 7", best.libraries(), 1 << 20);
        try (SandboxedProcess process = sandbox.start(shell);
                var _ = new ProcessDeadline(process, 20)) {
            return process.await().status() == 7;
        }
    }

    /// The program runner's own cache folder.
    public Path cache() {
        return cache;
    }

    /// The folder for compiled files that several data folders can share.
    public Path toolchains() {
        return tools.toolchains();
    }

    public JavaToolchain jdk() {
        return jdk;
    }

    public JavacProcessPool compiler() {
        return compiler;
    }

    /// The languages for function-style submissions. [ExecutionSlot#languages] has those for programs that read
    /// standard input.
    public List<LanguageSupport> languages() {
        return List.copyOf(languages.values());
    }

    public TestedLanguage support(Language language) {
        return Objects.requireNonNull(languages.get(language));
    }

    public Toolchain toolchain(Language language) {
        return language == Language.SQL
                ? postgres.toolchain()
                : support(language).toolchain();
    }

    /// See [TestedLanguage#fallbackNote].
    public String fallbackNote(Language language) {
        return language == Language.SQL ? "" : support(language).fallbackNote();
    }

    public PostgresPool postgres() {
        return postgres;
    }

    /// Detects every language, which can take a moment the first time.
    public JudgeEnvironment environment() {
        var all = new ArrayList<>(warnings);
        var _ = ExecutableFinder.outputOf(
                List.of("/bin/sh", "-c", ":"),
                cause -> all.addFirst(
                        "the JDK in " + jdk.home() + " can't start other programs, so reinstall it: " + cause));
        Stream.of(cache, tools.toolchains())
                .distinct()
                .forEach(folder -> HostFailure.foreseenIn(folder).ifPresent(all::add));
        List<Toolchain> toolchains =
                Stream.of(Language.values()).map(this::toolchain).toList();
        return new JudgeEnvironment(sandbox.description(), sandbox.isolates(), toolchains, all);
    }

    @Override
    public void close() {
        warming.shutdownNow();
        languages().forEach(LanguageSupport::close);
        postgres.close();
        best.close();
        fallback.found().flatMap(host -> host).ifPresent(LanguageHost::close);
    }
}
