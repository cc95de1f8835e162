package onsite.localmodels.speech;

import ai.onnxruntime.OrtException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ShortBuffer;
import java.nio.file.Path;

/// The subprocess that [SpeechToText] starts. It reads a byte count and the audio, and prints its progress and then the
/// [SpeechTranscript] as one line of JSON. It writes none of that to a file.
final class TranscriptionProcess {
    static final String PROGRESS = "progress ";
    static final String SPEECH = "speech ";
    static final ObjectMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    private TranscriptionProcess() {}

    /// @param arguments the folder of the model
    public static void main(String[] arguments) throws IOException, OrtException {
        var in = new DataInputStream(System.in);
        byte[] sound = new byte[in.readInt()];
        in.readFully(sound);
        Thread.ofPlatform().daemon().start(TranscriptionProcess::endWithParent);
        try (var whisper = new Whisper(Path.of(arguments[0]), 1)) {
            ShortBuffer samples = AudioBuffer.samples(sound);
            SpeechTranscript speech = new Transcriber(
                            whisper::transcribe, samples, VoiceActivityDetector.stretches(samples))
                    .transcribe(percent -> System.out.println(PROGRESS + percent));
            System.out.println(SPEECH + JSON.writeValueAsString(speech));
        }
    }

    /// Standard input closes when Onsite exits, even if it's killed.
    private static void endWithParent() {
        try {
            while (System.in.read() >= 0) {
                // no more input is expected
            }
        } catch (IOException e) {
            System.err.println(e.getMessage());
        }
        System.exit(1);
    }
}
