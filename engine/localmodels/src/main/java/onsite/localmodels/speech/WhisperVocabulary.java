package onsite.localmodels.speech;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Decodes Whisper's tokens to text. A token may end in the middle of a UTF-8 character.
final class WhisperVocabulary {
    private final Map<Integer, String> pieces = new HashMap<>();

    /// @param file a JSON object that maps each token to its id
    WhisperVocabulary(Path file) throws IOException {
        Map<String, Integer> tokens =
                new ObjectMapper().readerForMapOf(Integer.class).readValue(file.toFile());
        tokens.forEach((piece, token) -> pieces.put(token, piece));
    }

    String text(List<Integer> tokens) {
        var bytes = new ByteArrayOutputStream();
        for (int token : tokens) {
            pieces.getOrDefault(token, "")
                    .chars()
                    .map(WhisperVocabulary::toByte)
                    .forEach(bytes::write);
        }
        return bytes.toString(StandardCharsets.UTF_8).strip();
    }

    /// The file has a visible character for each byte, such as `Ġ` for a space. Bytes that are
    /// invisible on their own (0–32, 127–160, and 173) are in this order from 256 on.
    private static int toByte(int c) {
        if (c < 256) {
            return c;
        }
        int index = c - 256;
        if (index <= 32) {
            return index;
        }
        int inSecondRange = 127 + (index - 33);
        return inSecondRange <= 160 ? inSecondRange : 173;
    }
}
