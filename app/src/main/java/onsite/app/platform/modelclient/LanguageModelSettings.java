package onsite.app.platform.modelclient;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.terminal.AtomicFile;
import onsite.rubrics.NoteTakingExam;

/// The candidate's language model settings. Thread-safe.
///
/// They're in a separate file that only its owner can read. It's not in the database, so no export can contain the key,
/// and no import can turn a model on.
public final class LanguageModelSettings {
    private static final int SECONDS = 45;
    private static final int SECONDS_MAX = 600;

    /// A reasoning model's thoughts count, and often take a few thousand.
    private static final int TOKENS = 8_000;

    private static final int TOKENS_MAX = 100_000;

    private final Path file;

    /// @param home the data folder
    public LanguageModelSettings(Path home) {
        file = home.resolve("language-model.properties");
    }

    /// Empty if no model is configured (the default), or if the file is damaged.
    public Optional<LanguageModelClient> get() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        var saved = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            saved.load(in);
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
        String model = saved.getProperty("model", "");
        String key = saved.getProperty("key", "");
        Duration patience = Duration.ofSeconds(number(saved, "seconds", SECONDS, SECONDS_MAX));
        int tokens = number(saved, "tokens", TOKENS, TOKENS_MAX);
        if (model.isBlank() || !LlmEndpoint.isKey(key)) {
            return Optional.empty();
        }
        return LlmEndpoint.address(saved.getProperty("address", ""))
                .map(address -> new LanguageModelClient(new LlmEndpoint(address, model, key), patience, tokens));
    }

    private static int number(Properties saved, String name, int usual, int max) {
        String text = saved.getProperty(name, "").strip();
        return text.matches("\\d{1,9}") ? Math.clamp(Integer.parseInt(text), 1, max) : usual;
    }

    public ExamRecord exams() {
        return new ExamRecord(file.resolveSibling("language-model-exam.txt"));
    }

    /// The model's name, for pages; empty while it's off.
    public Optional<String> name() {
        return get().map(model -> model.server().model());
    }

    public synchronized void use(LlmEndpoint server) {
        var saved = new Properties();
        saved.setProperty("address", server.address().toString());
        saved.setProperty("model", server.model());
        saved.setProperty("key", server.key());
        long seconds = get().map(old -> old.patience().toSeconds()).orElse((long) SECONDS);
        saved.setProperty("seconds", String.valueOf(seconds));
        saved.setProperty(
                "tokens",
                String.valueOf(get().map(LanguageModelClient::tokensMax).orElse(TOKENS)));
        try {
            AtomicFile.write(
                    file,
                    out -> saved.store(
                            new OutputStreamWriter(out, StandardCharsets.UTF_8),
                            "A reply may take this many seconds and tokens, including the model's thoughts."));
        } catch (IOException e) {
            throw new StoreException("Onsite can't write " + file + ".", e);
        }
    }

    /// Also deletes the key.
    public synchronized void turnOff() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new StoreException("Onsite can't delete " + file + ".", e);
        }
    }

    /// Whether the model has passed the exam for taking notes, so that they count without a click.
    public boolean takesNotes(Instant now) {
        return get().filter(model -> notesPass().isHeldBy(model.server(), now)).isPresent();
    }

    /// Gives the exam for taking notes, which takes a few requests.
    ///
    /// @return why the model failed, as a sentence; empty if it passed
    public Optional<String> examineNoteTaking(LanguageModelClient model, Instant now)
            throws LanguageModelClient.Unavailable {
        Optional<String> failure = NoteTakingExam.WHOLE.give(model.reader().model());
        if (failure.isEmpty()) {
            notesPass().grant(model.server(), now);
        }
        return failure;
    }

    private ExamPass notesPass() {
        return new ExamPass(file.resolveSibling("language-model-notes-exam.txt"), NoteTakingExam.WHOLE.version());
    }
}
