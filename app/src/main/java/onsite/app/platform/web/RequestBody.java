package onsite.app.platform.web;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.text.TextFileDecoder;
import onsite.exercise.text.HumanFormat;

/// Reads request bodies, with a size limit.
public final class RequestBody {
    /// Twice the largest submission, because JSON escapes.
    public static final int BYTES_MAX = 512 * 1024;

    private static final int MEGABYTE = 1_000_000;

    static final int FORM_BYTES_MAX = MEGABYTE;

    /// An oversized body is drained up to this many bytes, because a client that is still sending can't read the
    /// error response.
    private static final long DRAINED_MAX = 32L << 20;

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private RequestBody() {}

    /// @throws RefusalException when the body is too large, not UTF-8 or not a JSON object
    public static ObjectNode json(Context context) {
        return json(context, BYTES_MAX);
    }

    /// Reads a JSON body with a custom size limit.
    ///
    /// @throws RefusalException as [#json(Context)] does
    public static ObjectNode json(Context context, int bytesMax) {
        String text = text(context, bytesMax);
        try {
            if (JSON.readTree(text) instanceof ObjectNode object) {
                return object;
            }
        } catch (JsonProcessingException e) {
            throw Refusals.malformed(
                    "Not JSON",
                    "The body is not JSON: "
                            + e.getOriginalMessage().lines().findFirst().orElse("it ends too early")
                            + ".");
        }
        throw Refusals.malformed("Not JSON", "The body must be a JSON object.");
    }

    /// Reads a string field.
    ///
    /// @throws RefusalException if it's missing or not a string
    public static String text(ObjectNode body, String name) {
        JsonNode field = body.path(name);
        if (!field.isTextual()) {
            throw Refusals.invalid("Missing field", "The body needs a string in the field '" + name + "'.");
        }
        return field.textValue();
    }

    private static String text(Context context, int bytesMax) {
        byte[] bytes = bytes(context, bytesMax);
        try {
            return TextFileDecoder.utf8(ByteBuffer.wrap(bytes));
        } catch (CharacterCodingException e) {
            throw Refusals.malformed("Not text", "The body is binary: send JSON in UTF-8.");
        }
    }

    /// @throws RefusalException when the body is too large
    public static byte[] bytes(Context context, int bytesMax) {
        try (InputStream in = context.bodyInputStream()) {
            byte[] bytes = in.readNBytes(bytesMax + 1);
            if (bytes.length <= bytesMax) {
                return bytes;
            }
            long drained = 0;
            for (long n = 1; n > 0 && drained < DRAINED_MAX; drained += n) {
                n = in.skip(bytesMax);
            }
        } catch (IOException e) {
            throw Refusals.malformed("Broken request", "The connection closed before the whole body arrived.");
        }
        throw new RefusalException(RefusalReason.TOO_LARGE, "Body too large", tooLarge(bytesMax));
    }

    static String tooLarge(int bytesMax) {
        String limit = bytesMax % MEGABYTE == 0 ? bytesMax / MEGABYTE + " MB" : HumanFormat.bytes(bytesMax);
        return "You sent more than " + limit + ", the limit for this request.";
    }
}
