package onsite.localmodels.speech;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/// Writes WAV files, which is what a recognizer's server takes.
public final class Wav {

    private static final int HEADER_BYTES = 44;

    private Wav() {}

    /// @param samples as an [AudioBuffer] has them
    public static byte[] of(byte[] samples) {
        return ByteBuffer.allocate(HEADER_BYTES + samples.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(ascii("RIFF"))
                .putInt(HEADER_BYTES - 8 + samples.length)
                .put(ascii("WAVEfmt "))
                .putInt(16) // the length of the format
                .putShort((short) 1) // PCM
                .putShort((short) 1) // channels
                .putInt(1_000 * AudioBuffer.PER_MILLI)
                .putInt(1_000 * AudioBuffer.BYTES_PER_MILLI)
                .putShort((short) Short.BYTES)
                .putShort((short) Short.SIZE)
                .put(ascii("data"))
                .putInt(samples.length)
                .put(samples)
                .array();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
