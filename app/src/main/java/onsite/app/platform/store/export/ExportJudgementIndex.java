package onsite.app.platform.store.export;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.text.JudgementJson;

/// Byte offsets of the judgements in an export, which make up nearly all of a large one. An import validates each while
/// parsing, and records only its span, `[first byte, length]`. Later, it copies those bytes from the file. That works
/// for judgements as Onsite writes them: valid, in UTF-8, and on one line.
final class ExportJudgementIndex {

    private static final int BYTES_MAX = 8 << 20;

    private static final JsonParser.Feature TRAILING_COMMA = JsonReadFeature.ALLOW_TRAILING_COMMA.mappedFeature();

    private final RandomAccessFile file;

    /// @param file the file that the parser reads; it must not change
    ExportJudgementIndex(RandomAccessFile file) {
        this.file = file;
    }

    /// A judgement can't be copied verbatim. Reading the file without spans repairs it, or reports the error.
    static final class Unusual extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// Validates the judgement at the parser's token, and moves past it.
    ///
    /// @return its span
    /// @throws Unusual unless it's in Onsite's own formatting
    String pass(JsonParser parser) {
        JsonLocation start = parser.currentTokenLocation();
        if (parser.currentToken() != JsonToken.START_OBJECT || start.getByteOffset() < 0) {
            throw new Unusual();
        }
        try {
            JudgementJson.read(parser.disable(TRAILING_COMMA));
        } catch (IllegalArgumentException e) {
            throw new Unusual();
        }
        JsonLocation end = parser.enable(TRAILING_COMMA).currentLocation();
        long length = end.getByteOffset() - start.getByteOffset();
        if (end.getLineNr() != start.getLineNr() || length > BYTES_MAX) {
            throw new Unusual();
        }
        return "[" + start.getByteOffset() + "," + length + "]";
    }

    /// The judgement in a span.
    String text(String span) {
        JsonNode numbers = ColumnCodecs.json(span);
        byte[] bytes = new byte[numbers.get(1).intValue()];
        try {
            file.seek(numbers.get(0).longValue());
            file.readFully(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
