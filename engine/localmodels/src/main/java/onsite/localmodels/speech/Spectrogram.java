package onsite.localmodels.speech;

import java.util.Arrays;

/// Computes Whisper's input, a log-mel spectrogram: 30 seconds as 80 bands × 3,000 frames.
final class Spectrogram {
    static final int SAMPLES = 30 * AudioBuffer.RATE;
    static final int BANDS = 80;
    static final int FRAMES = 3_000;

    private static final int WINDOW = 400; // 25 ms
    private static final int HOP = SAMPLES / FRAMES; // 10 ms
    private static final int BINS = WINDOW / 2 + 1;
    private static final double ENERGY_MIN = 1e-10;

    private final float[] cosine = new float[WINDOW];
    private final float[] sine = new float[WINDOW];
    private final float[][] triangles = triangles();
    private final float[] real = new float[WINDOW];
    private final float[] imaginary = new float[WINDOW];

    Spectrogram() {
        for (int i = 0; i < WINDOW; i++) {
            cosine[i] = (float) Math.cos(2 * Math.PI * i / WINDOW);
            sine[i] = (float) Math.sin(2 * Math.PI * i / WINDOW);
        }
    }

    /// @param samples from -1 to 1, at most 30 seconds
    /// @return the bands one after the other, each with all its frames
    float[] of(float[] samples) {
        float[] padded = new float[SAMPLES + WINDOW];
        System.arraycopy(samples, 0, padded, WINDOW / 2, samples.length);
        for (int i = 0; i < WINDOW / 2; i++) { // both ends are mirrored
            padded[i] = padded[WINDOW - i];
            padded[padded.length - 1 - i] = padded[padded.length - 1 - WINDOW + i];
        }
        float[] mel = new float[BANDS * FRAMES];
        float[] frame = new float[WINDOW];
        Arrays.fill(mel, (float) Math.log10(ENERGY_MIN)); // the silence after a short sound
        for (int f = 0; f < FRAMES && f * HOP < samples.length + WINDOW; f++) {
            for (int i = 0; i < WINDOW; i++) {
                frame[i] = padded[f * HOP + i] * (1 - cosine[i]) / 2; // Hann window
            }
            transform(frame, 0, 1, 0);
            for (int band = 0; band < BANDS; band++) {
                mel[band * FRAMES + f] = (float) Math.log10(Math.max(ENERGY_MIN, energy(triangles[band])));
            }
        }
        return scaled(mel);
    }

    private double energy(float[] triangle) {
        double energy = 0;
        for (int bin = 0; bin < BINS; bin++) {
            if (triangle[bin] > 0) {
                energy += triangle[bin] * (real[bin] * real[bin] + imaginary[bin] * imaginary[bin]);
            }
        }
        return energy;
    }

    /// Clamps to 80 dB below the peak, and normalizes.
    private static float[] scaled(float[] mel) {
        float loudest = Float.NEGATIVE_INFINITY;
        for (float value : mel) {
            loudest = Math.max(loudest, value);
        }
        for (int i = 0; i < mel.length; i++) {
            mel[i] = (Math.max(mel[i], loudest - 8) + 4) / 4;
        }
        return mel;
    }

    /// Fast Fourier transform of every `step`th sample, starting at `from`. Writes to `real` and `imaginary`,
    /// starting at `to`. Halves the 400 samples four times, then uses a direct DFT on 25.
    private void transform(float[] samples, int from, int step, int to) {
        int size = WINDOW / step;
        if (size % 2 == 1) {
            for (int k = 0; k < size; k++) {
                float re = 0;
                float im = 0;
                for (int i = 0, angle = 0; i < size; i++, angle = (angle + k * step) % WINDOW) {
                    re += samples[from + i * step] * cosine[angle];
                    im -= samples[from + i * step] * sine[angle];
                }
                real[to + k] = re;
                imaginary[to + k] = im;
            }
            return;
        }
        int half = size / 2;
        transform(samples, from, step * 2, to);
        transform(samples, from + step, step * 2, to + half);
        for (int k = to, angle = 0; k < to + half; k++, angle += step) {
            float re = real[k + half] * cosine[angle] + imaginary[k + half] * sine[angle];
            float im = imaginary[k + half] * cosine[angle] - real[k + half] * sine[angle];
            real[k + half] = real[k] - re;
            imaginary[k + half] = imaginary[k] - im;
            real[k] += re;
            imaginary[k] += im;
        }
    }

    /// The mel filter bank: overlapping triangles of equal area, evenly spaced on the mel scale.
    private static float[][] triangles() {
        double top = mel(AudioBuffer.RATE / 2.0);
        double[] corners = new double[BANDS + 2];
        Arrays.setAll(corners, i -> hertz(top * i / (BANDS + 1)));
        float[][] triangles = new float[BANDS][BINS];
        for (int band = 0; band < BANDS; band++) {
            double low = corners[band];
            double middle = corners[band + 1];
            double high = corners[band + 2];
            for (int bin = 0; bin < BINS; bin++) {
                double hertz = (double) bin * AudioBuffer.RATE / WINDOW;
                double height = Math.min((hertz - low) / (middle - low), (high - hertz) / (high - middle));
                triangles[band][bin] = (float) (Math.max(0, height) * 2 / (high - low));
            }
        }
        return triangles;
    }

    /// Linear up to 1,000 Hz, which is 15 mel, and logarithmic above.
    private static double mel(double hertz) {
        return hertz < 1_000 ? hertz * 3 / 200 : 15 + 27 * Math.log(hertz / 1_000) / Math.log(6.4);
    }

    private static double hertz(double mel) {
        return mel < 15 ? mel * 200 / 3 : 1_000 * Math.exp((mel - 15) * Math.log(6.4) / 27);
    }
}
