package onsite.app.platform.modelclient;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.text.AtomicFile;

/// The candidate's language model settings. Thread-safe.
///
/// They're in a separate file that only its owner can read. It's not in the database, so no export can contain the key,
/// and no import can turn a model on.
public final class LanguageModelSettings {

    private static final int SECONDS_MAX = 600;

    private static final int TOKENS_MAX = 100_000;

    private static final int CONTEXT_MAX = 1_000_000;

    private final Path file;
    private final boolean isShared;
    private final RemoteHostLookup lookup = new RemoteHostLookup();

    /// @param home the data folder
    public LanguageModelSettings(Path home) {
        this(home, false);
    }

    private LanguageModelSettings(Path folder, boolean isShared) {
        file = folder.resolve("language-model.properties");
        this.isShared = isShared;
    }

    /// Uses a subfolder, because the data folder itself may hold the operator's personal API key.
    public static LanguageModelSettings ofGroup(Path home) {
        return new LanguageModelSettings(home.resolve("group"), true);
    }

    /// Whether a group's members use the model, on the host's key.
    boolean isShared() {
        return isShared;
    }

    public Path file() {
        return file;
    }

    /// Empty if no model is configured (the default), or if the file is damaged. The client counts nothing, so pages
    /// get theirs from [ModelAccess]. Asks Ollama where the model runs, which is brief.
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
        ModelLimits usual = ModelLimits.USUAL;
        var limits = new ModelLimits(
                Duration.ofSeconds(
                        number(saved, "seconds", (int) usual.patience().toSeconds(), SECONDS_MAX)),
                number(saved, "tokens", usual.tokensMax(), TOKENS_MAX),
                number(saved, "context", usual.contextTokens(), CONTEXT_MAX));
        if (model.isBlank() || !LlmEndpoint.isKey(key)) {
            return Optional.empty();
        }
        return LlmEndpoint.address(saved.getProperty("address", ""))
                .map(address ->
                        new LanguageModelClient(lookup.locate(new LlmEndpoint(address, model, key)), limits, lookup));
    }

    private static int number(Properties saved, String name, int usual, int max) {
        String text = saved.getProperty(name, "").strip();
        return text.matches("\\d{1,9}") ? Math.clamp(Integer.parseInt(text), 1, max) : usual;
    }

    public synchronized void use(LlmEndpoint server) {
        var saved = new Properties();
        saved.setProperty("address", server.address().toString());
        saved.setProperty("model", server.model());
        saved.setProperty("key", server.key());
        ModelLimits limits = get().map(LanguageModelClient::limits).orElse(ModelLimits.USUAL);
        saved.setProperty("seconds", String.valueOf(limits.patience().toSeconds()));
        saved.setProperty("tokens", String.valueOf(limits.tokensMax()));
        saved.setProperty("context", String.valueOf(limits.contextTokens()));
        try {
            AtomicFile.write(
                    file,
                    out -> saved.store(
                            new OutputStreamWriter(out, StandardCharsets.UTF_8),
                            "A reply may take this many seconds and tokens, including the model's thoughts. Ollama gets this context, or more for a long request."));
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
}
