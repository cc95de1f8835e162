package onsite.localmodels.speech;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.ShortBuffer;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;

/// A room with sounds in it.
final class Sounds {
    private final double[] samples;
    private final Random random = new Random(1);

    Sounds(int seconds) {
        samples = new double[seconds * AudioBuffer.RATE];
    }

    /// @param wave gets the seconds since it began
    private Sounds add(double from, double seconds, DoubleUnaryOperator wave) {
        for (int i = 0; i < seconds * AudioBuffer.RATE; i++) {
            samples[(int) (from * AudioBuffer.RATE) + i] += wave.applyAsDouble((double) i / AudioBuffer.RATE);
        }
        return this;
    }

    private static double tone(double hertz, double t) {
        return Math.sin(2 * Math.PI * hertz * t);
    }

    Sounds fanAndHum() {
        return add(
                0, (double) samples.length / AudioBuffer.RATE, t -> 0.01 * random.nextGaussian() + 0.01 * tone(100, t));
    }

    /// Each key clicks, and rings for a moment at a pitch that a voice could have.
    Sounds typing(int from, int to) {
        for (int millis = 1000 * from; millis < 1000 * to; millis += 70 + random.nextInt(60)) {
            double hertz = random.nextDouble(180, 900);
            add(
                    millis / 1000.0,
                    0.06,
                    t -> 0.15 * (random.nextGaussian() * Math.exp(-400 * t) + tone(hertz, t) * Math.exp(-90 * t)));
        }
        return this;
    }

    Sounds vowel(int from, int seconds) {
        return add(from, seconds, t -> 0.1 * tone(130, t) + 0.06 * tone(260, t) + 0.04 * tone(650, t));
    }

    /// With a voice of ffmpeg's.
    Sounds saying(int from, String words) throws IOException, InterruptedException {
        Process ffmpeg = new ProcessBuilder(
                        "ffmpeg",
                        "-v",
                        "error",
                        "-f",
                        "lavfi",
                        "-i",
                        "flite=voice=slt:text=" + words,
                        "-ar",
                        "16000",
                        "-f",
                        "s16le",
                        "-")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (InputStream in = ffmpeg.getInputStream()) {
            ShortBuffer voice = shorts(in.readAllBytes());
            assertThat(ffmpeg.waitFor()).as("ffmpeg with flite").isZero();
            for (int i = 0; i < voice.limit(); i++) {
                samples[from * AudioBuffer.RATE + i] += voice.get(i) / 32_768.0;
            }
        }
        return this;
    }

    byte[] bytes() {
        byte[] bytes = new byte[2 * samples.length];
        ShortBuffer shorts = shorts(bytes);
        for (double sample : samples) {
            shorts.put((short) (32_767 * Math.clamp(sample, -1, 1)));
        }
        return bytes;
    }

    static ShortBuffer shorts(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asShortBuffer();
    }
}
