package onsite.app.platform.modelclient;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.text.AtomicFile;
import onsite.localmodels.speech.Recognizers;

/// The server that transcribes speech instead of the built-in model. Like [LanguageModelSettings], it's in a file that
/// only its owner can read.
///
/// @param isAvailable false in a group, where one person can't agree for everybody's voice
public record RecognizerSettings(Path file, boolean isAvailable) {

    /// The whole URL of a pasted address; empty if it isn't one.
    public static Optional<URI> address(String typed) {
        // The second is whisper.cpp's own route, which takes the same requests.
        boolean isWhole = typed.strip().matches(".*/(?:audio/transcriptions|inference)/*");
        return LlmEndpoint.address(typed).map(base -> isWhole ? base : URI.create(base + "/audio/transcriptions"));
    }

    /// Empty if there is none, if the file is damaged, or if nobody has agreed to send audio to that address.
    public Optional<LlmEndpoint> get() {
        if (!isAvailable || !Files.exists(file)) {
            return Optional.empty();
        }
        var saved = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            saved.load(in);
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
        return address(saved.getProperty("address", ""))
                .map(address -> new LlmEndpoint(address, saved.getProperty("model", ""), saved.getProperty("key", "")))
                .filter(server -> LlmEndpoint.isKey(server.key()))
                .filter(server ->
                        server.isOnThisMachine() || server.address().toString().equals(saved.getProperty("allowed")));
    }

    public Optional<Recognizers.Server> asServer() {
        // A recording may outlast the candidate's yes, so each clip checks it again.
        return get().map(_ -> (wav, prompt) -> new RecognizerClient(
                        get().orElseThrow(() -> new IOException("You've turned off your recognizer.")))
                .transcribe(wav, prompt));
    }

    /// Call it only once the candidate has agreed that their audio goes there.
    public void use(LlmEndpoint server) {
        var saved = new Properties();
        saved.setProperty("address", server.address().toString());
        saved.setProperty("model", server.model());
        saved.setProperty("key", server.key());
        saved.setProperty("allowed", server.address().toString());
        try {
            AtomicFile.write(
                    file,
                    out -> saved.store(new OutputStreamWriter(out, StandardCharsets.UTF_8), "Your speech recognizer"));
        } catch (IOException e) {
            throw new StoreException("Onsite can't write " + file + ".", e);
        }
    }

    /// Also deletes the key.
    public void turnOff() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new StoreException("Onsite can't delete " + file + ".", e);
        }
    }
}
