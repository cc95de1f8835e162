package onsite.localmodels.speech;

import java.io.IOException;
import java.util.Optional;

/// What transcribes a recording. If the server fails, the built-in model takes over.
///
/// @param builtIn empty if the model isn't installed
/// @param server empty unless the candidate has named one
public record Recognizers(Optional<SpeechToText> builtIn, Optional<Server> server) {

    public interface Server {
        /// @param prompt text that precedes the audio, to suggest spellings; may be empty
        /// @throws IOException with a sentence for the candidate
        String transcribe(byte[] wav, String prompt) throws IOException;
    }

    public Recognizers {
        if (builtIn.isEmpty() && server.isEmpty()) {
            throw new IllegalArgumentException("a recording needs a recognizer");
        }
    }
}
