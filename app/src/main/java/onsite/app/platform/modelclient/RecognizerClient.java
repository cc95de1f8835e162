package onsite.app.platform.modelclient;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.UUID;
import onsite.localmodels.speech.AudioBuffer;
import onsite.localmodels.speech.Wav;

/// A client for OpenAI-compatible transcriptions.
///
/// @param server its address is the whole URL, and its model may be empty
public record RecognizerClient(LlmEndpoint server) {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /// Sends a second of silence.
    public ConnectionTest test() {
        try {
            transcribe(Wav.of(new byte[1_000 * AudioBuffer.BYTES_PER_MILLI]), "");
            return new ConnectionTest(true, "It works: " + server.host() + " replied.");
        } catch (IOException e) {
            return new ConnectionTest(false, String.valueOf(e.getMessage()));
        }
    }

    /// @throws IOException with a sentence for the candidate
    String transcribe(byte[] wav, String prompt) throws IOException {
        var errors = new ProviderErrors(server);
        String boundary = UUID.randomUUID().toString();
        ProviderResponse response;
        try {
            response = ProviderHttp.send(
                    server.address(),
                    ProviderHttp.headers(server, "multipart/form-data; boundary=" + boundary),
                    form(wav, prompt, boundary),
                    System.nanoTime() + PATIENCE.toNanos());
        } catch (SocketTimeoutException e) {
            throw new IOException(server.host() + " took too long to transcribe.", e);
        } catch (IOException e) {
            throw new IOException(errors.unreachable(e), e);
        }
        if (response.lacksRoute()) {
            throw new IOException(
                    server.address() + " doesn't transcribe. For whisper.cpp, the address ends in /inference.");
        }
        if (response.status() != 200) {
            throw new IOException(errors.explain(response));
        }
        if (!response.json().path("text").isTextual()) {
            throw new IOException(server.address() + " didn't reply with a transcript.");
        }
        return server.redact(response.json().path("text").asText());
    }

    private byte[] form(byte[] wav, String prompt, String boundary) {
        var fields = new LinkedHashMap<String, String>();
        fields.put("model", server.model());
        fields.put("language", "en");
        fields.put("response_format", "json");
        fields.put("prompt", prompt);
        fields.values().removeIf(String::isEmpty);
        String start = "--" + boundary + "\r\nContent-Disposition: form-data; name=";
        var text = new StringBuilder();
        fields.forEach((name, value) -> text.append(start + "\"" + name + "\"\r\n\r\n" + value + "\r\n"));
        text.append(start + "\"file\"; filename=\"speech.wav\"\r\nContent-Type: audio/wav\r\n\r\n");
        var body = new ByteArrayOutputStream();
        body.writeBytes(text.toString().getBytes(StandardCharsets.UTF_8));
        body.writeBytes(wav);
        body.writeBytes(("\r\n--" + boundary + "--\r\n").getBytes(StandardCharsets.UTF_8));
        return body.toByteArray();
    }
}
