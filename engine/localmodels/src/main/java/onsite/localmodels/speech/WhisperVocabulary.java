package onsite.localmodels.speech;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Converts between Whisper's tokens and text. A token may end in the middle of a UTF-8 character.
final class WhisperVocabulary {
    private final Map<Integer, String> pieces = new HashMap<>();
    private final Map<String, Integer> ids;

    /// @param file a JSON object that maps each token to its id
    WhisperVocabulary(Path file) throws IOException {
        ids = new ObjectMapper().readerForMapOf(Integer.class).readValue(file.toFile());
        ids.forEach((piece, token) -> pieces.put(token, piece));
    }

    /// Encodes printable ASCII by longest match, which is close enough to byte-pair encoding for a prompt.
    List<Integer> tokens(String text) {
        String rest = text.replace(' ', 'Ġ');
        List<Integer> tokens = new ArrayList<>();
        while (!rest.isEmpty()) {
            int length = rest.length();
            while (!ids.containsKey(rest.substring(0, length))) {
                length--;
            }
            tokens.add(ids.get(rest.substring(0, length)));
            rest = rest.substring(length);
        }
        return tokens;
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
