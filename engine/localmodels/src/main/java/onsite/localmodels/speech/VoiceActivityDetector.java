package onsite.localmodels.speech;

import java.nio.ShortBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Voice activity detection: finds the intervals of a recording in which someone speaks.
///
/// Speech has a pitch and holds it for a syllable. Breathing and fans have none, however loud they are, and a keystroke
/// rings only briefly. Electrical hum has a pitch, but never gets louder.
final class VoiceActivityDetector {
    private static final int COARSE = 4; // 4,000 samples per second are enough for a pitch
    private static final int RATE = AudioBuffer.RATE / COARSE;
    private static final int STEP_MILLIS = 20;
    private static final int STEP = RATE * STEP_MILLIS / 1000;
    private static final int FRAME = 3 * STEP;
    private static final int SHORTEST_PERIOD = RATE / 400; // a high voice has 400 Hz
    private static final int LONGEST_PERIOD = RATE / 60;

    private static final double PITCHED = 0.6;
    private static final double LOUDER = 1.5; // than the quiet parts of the recording
    private static final double AUDIBLE = FRAME * 1e-6; // 60 dB below the loudest possible sound
    private static final double STEADY = 6; // how much the energy may change inside a frame
    private static final int SYLLABLE_STEPS = 3;
    private static final int NEAR_MILLIS = 900;
    private static final int PAUSE_MILLIS = 400;
    static final int MARGIN_MILLIS = 300; // for consonants, which have no pitch

    private VoiceActivityDetector() {}

    static List<TimeRange> stretches(ShortBuffer recording) {
        float[] samples = coarse(recording);
        int frames = Math.max(0, (samples.length - FRAME - LONGEST_PERIOD) / STEP);
        if (frames == 0) {
            return List.of();
        }
        double[] energy = new double[frames];
        Arrays.setAll(energy, frame -> product(samples, frame * STEP, 0));
        double[] sorted = energy.clone();
        Arrays.sort(sorted);
        double least = Math.max(AUDIBLE, LOUDER * sorted[frames / 5]);

        List<TimeRange> syllables = new ArrayList<>();
        List<TimeRange> tones = new ArrayList<>();
        int pitched = 0;
        int steady = 0;
        for (int frame = 0; frame < frames; frame++) {
            pitched = energy[frame] > least && isPitched(samples, frame * STEP) ? pitched + 1 : 0;
            steady = pitched > 0 && isSteady(samples, frame * STEP) ? steady + 1 : 0;
            if (pitched >= SYLLABLE_STEPS) {
                long from = (long) Math.max(0, frame - SYLLABLE_STEPS) * STEP_MILLIS;
                long to = (long) (frame + FRAME / STEP) * STEP_MILLIS;
                (steady >= SYLLABLE_STEPS ? syllables : tones).add(new TimeRange(from, to));
            }
        }
        // Near a syllable, a short tone is more likely another syllable than a keystroke.
        List<TimeRange> voice = new ArrayList<>(syllables);
        List<TimeRange> shortTones = TimeRange.joined(tones, 0);
        widened(syllables, NEAR_MILLIS).forEach(near -> voice.addAll(near.clip(shortTones)));
        return new TimeRange(0, recording.limit() / AudioBuffer.PER_MILLI).clip(widened(voice, MARGIN_MILLIS));
    }

    private static List<TimeRange> widened(List<TimeRange> spans, int millis) {
        return TimeRange.joined(
                spans.stream()
                        .map(span -> new TimeRange(Math.max(0, span.from() - millis), span.to() + millis))
                        .toList(),
                PAUSE_MILLIS);
    }

    /// A vowel keeps its loudness, while a keystroke fades immediately.
    private static boolean isSteady(float[] samples, int at) {
        double least = Double.MAX_VALUE;
        double most = 0;
        for (int step = at; step < at + FRAME; step += STEP) {
            double energy = 0;
            for (int i = step; i < step + STEP; i++) {
                energy += samples[i] * samples[i];
            }
            least = Math.min(least, energy);
            most = Math.max(most, energy);
        }
        return most < STEADY * least;
    }

    /// Whether the autocorrelation peaks at a period in the human voice range. It must dip below zero first, which
    /// rules out low rumble.
    private static boolean isPitched(float[] samples, int at) {
        double here = product(samples, at, 0);
        double later = here;
        boolean dipped = false;
        for (int period = 1; period <= LONGEST_PERIOD; period++) {
            float gone = samples[at + period - 1];
            float added = samples[at + period - 1 + FRAME];
            later += added * added - gone * gone;
            double alike = product(samples, at, period) / Math.sqrt(here * later + 1e-12);
            dipped |= alike < 0;
            if (dipped && period >= SHORTEST_PERIOD && alike > PITCHED) {
                return true;
            }
        }
        return false;
    }

    private static double product(float[] samples, int at, int period) {
        double product = 0;
        for (int i = at; i < at + FRAME; i++) {
            product += samples[i] * samples[i + period];
        }
        return product;
    }

    private static float[] coarse(ShortBuffer recording) {
        float[] coarse = new float[recording.limit() / COARSE];
        for (int i = 0; i < coarse.length * COARSE; i++) {
            coarse[i / COARSE] += recording.get(i) / 32_768f / COARSE;
        }
        return coarse;
    }
}
