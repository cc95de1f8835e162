package onsite.localmodels.speech;

import ai.onnxruntime.OrtException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The subprocess that [LiveTranscriber] starts. It answers like [TranscriptionProcess], one clip after
/// another, until its input closes.
final class LiveTranscriptionProcess {
    private static final int THREADS = Math.min(2, Runtime.getRuntime().availableProcessors());

    private LiveTranscriptionProcess() {}

    /// @param arguments the folder of the model
    public static void main(String[] arguments) throws IOException, OrtException {
        var in = new DataInputStream(System.in);
        try (var whisper = new Whisper(Path.of(arguments[0]), THREADS)) {
            while (true) {
                var terms = new InterviewTerms(new OwnNames(in.readUTF().lines().toList()));
                byte[] clip = new byte[in.readInt()];
                in.readFully(clip);
                var voice = List.of(new TimeRange(0, clip.length / AudioBuffer.BYTES_PER_MILLI));
                SpeechTranscript speech = new Transcriber(
                                samples -> whisper.transcribeWithTerms(samples, terms),
                                AudioBuffer.samples(clip),
                                voice)
                        .transcribe(_ -> {});
                System.out.println(TranscriptionProcess.SPEECH + TranscriptionProcess.JSON.writeValueAsString(speech));
            }
        } catch (EOFException e) {
            // Onsite has exited.
        }
    }
}
