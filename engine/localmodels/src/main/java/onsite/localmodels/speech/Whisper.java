package onsite.localmodels.speech;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import onsite.localmodels.models.Onnx;

/// Runs the Whisper model on up to 30 seconds of English speech (Radford et al., 2022).
///
/// A prompt fixes spellings, but may also add a term that nobody said. So [InterviewTerms] checks its result.
final class Whisper implements AutoCloseable {
    private static final int END = 50_256;
    private static final int START = 50_257;
    private static final int PREVIOUS_TEXT = 50_360;
    private static final int NO_SPEECH = 50_361;
    private static final int NO_TIMES = 50_362;
    private static final int TIME_ZERO = 50_363;
    private static final int MILLIS_PER_TIME = 20;
    private static final int TOKENS_MAX = 220;
    private static final int PROMPT_TOKENS_MAX = 210; // with the reply, it has to fit into 448
    private static final int EXTRA_TOKENS_MAX = 12; // a prompt can make Whisper loop

    // A window counts as silence if the no-speech probability is high and the log probability is low (§4.5).
    private static final double NO_SPEECH_MAX = 0.6;
    private static final double LOG_PROBABILITY_MIN = -1;

    private final OrtEnvironment onnx;
    private final OrtSession encoder;
    private final OrtSession decoder;
    private final Spectrogram spectrogram = new Spectrogram();
    private final WhisperVocabulary vocabulary;
    private final int[] never;
    private final long layers;

    /// @param folder of an English Whisper model: `vocab.json`, `generation_config.json` and `onnx`
    Whisper(Path folder, int threads) throws IOException, OrtException {
        onnx = Onnx.environment();
        try (var options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(threads);
            options.addConfigEntry("session.intra_op.allow_spinning", "0");
            options.setMemoryPatternOptimization(false);
            Path models = folder.resolve("onnx");
            encoder = onnx.createSession(
                    models.resolve("encoder_model_quantized.onnx").toString(), options);
            decoder = onnx.createSession(
                    models.resolve("decoder_model_merged_quantized.onnx").toString(), options);
        }
        layers = decoder.getInputNames().stream()
                .filter(n -> n.endsWith("decoder.key"))
                .count();
        vocabulary = new WhisperVocabulary(folder.resolve("vocab.json"));
        never = new ObjectMapper()
                .readTree(folder.resolve("generation_config.json").toFile())
                .path("suppress_tokens")
                .valueStream()
                .mapToInt(JsonNode::asInt)
                .toArray();
    }

    /// @param samples from -1 to 1
    /// @return phrases, which may be parts of a sentence or several sentences
    List<Utterance> transcribe(float[] samples) throws OrtException {
        try (var sound = encode(samples)) {
            return phrases(
                    decode((OnnxTensor) sound.get(0), List.of(START), TOKENS_MAX),
                    samples.length / AudioBuffer.PER_MILLI);
        }
    }

    /// Decodes twice, with and without a prompt, to spell technical terms better.
    ///
    /// @return at most one phrase
    List<Utterance> transcribeWithTerms(float[] samples, InterviewTerms terms) throws OrtException {
        try (var encoded = encode(samples)) {
            var sound = (OnnxTensor) encoded.get(0);
            List<Integer> plain = decode(sound, List.of(START), TOKENS_MAX);
            List<Utterance> phrases = phrases(plain, samples.length / AudioBuffer.PER_MILLI);
            if (phrases.isEmpty()) {
                return phrases;
            }
            List<Integer> prompt = new ArrayList<>(List.of(PREVIOUS_TEXT));
            List<Integer> words = vocabulary.tokens(" " + terms.prompt());
            prompt.addAll(words.subList(Math.max(0, words.size() - PROMPT_TOKENS_MAX), words.size()));
            prompt.add(START);
            List<Integer> prompted = decode(sound, prompt, plain.size() + EXTRA_TOKENS_MAX);
            var time = new TimeRange(
                    phrases.getFirst().time().from(), phrases.getLast().time().to());
            return List.of(new Utterance(time, terms.respell(text(plain), text(prompted))));
        }
    }

    private String text(List<Integer> tokens) {
        return vocabulary.text(tokens.stream().filter(token -> token < END).toList());
    }

    private OrtSession.Result encode(float[] samples) throws OrtException {
        var mel = FloatBuffer.wrap(spectrogram.of(samples));
        var shape = new long[] {1, Spectrogram.BANDS, Spectrogram.FRAMES};
        try (var features = OnnxTensor.createTensor(onnx, mel, shape)) {
            // The model also returns its attention weights, which take 200 MB.
            return encoder.run(Map.of("input_features", features), Set.of("last_hidden_state"));
        }
    }

    private List<Integer> decode(OnnxTensor sound, List<Integer> prefix, int tokensMax) throws OrtException {
        List<Integer> said = new ArrayList<>();
        double noSpeech = 0;
        double logProbability = 0;
        try (var cache = new KeyValueCache(sound)) {
            while (said.size() < tokensMax) {
                float[] logits = cache.run(said.isEmpty() ? prefix : List.of(said.getLast()));
                if (said.isEmpty()) {
                    noSpeech = Math.exp(logits[NO_SPEECH] - sum(logits, 0, logits.length));
                }
                applyRules(logits, said);
                int best = best(logits, 0, logits.length);
                logProbability += logits[best] - sum(logits, 0, logits.length);
                if (best == END) {
                    break;
                }
                said.add(best);
            }
        }
        boolean unsure = logProbability / (said.size() + 1) < LOG_PROBABILITY_MIN;
        return noSpeech > NO_SPEECH_MAX && unsure ? List.of() : said;
    }

    /// Masks the tokens that can't come next. Each phrase is a timestamp, its words, and another timestamp.
    private void applyRules(float[] logits, List<Integer> said) {
        for (int token : never) {
            logits[token] = Float.NEGATIVE_INFINITY;
        }
        forbid(logits, START, NO_TIMES + 1);
        int size = said.size();
        if (size == 0) {
            forbid(logits, 0, TIME_ZERO);
            forbid(logits, TIME_ZERO + 51, logits.length); // starts in the first second
            return;
        }
        boolean time = said.getLast() >= TIME_ZERO;
        if (time && (size == 1 || said.get(size - 2) >= TIME_ZERO)) {
            forbid(logits, TIME_ZERO, logits.length);
        } else if (time) {
            forbid(logits, 0, END);
        }
        said.stream()
                .filter(token -> token >= TIME_ZERO)
                .reduce((a, b) -> b)
                .ifPresent(latest -> forbid(logits, TIME_ZERO, time && size > 1 ? latest : latest + 1));
        if (sum(logits, TIME_ZERO, logits.length) > logits[best(logits, 0, TIME_ZERO)]) {
            forbid(logits, 0, TIME_ZERO);
        }
    }

    private List<Utterance> phrases(List<Integer> said, long millis) {
        List<Utterance> phrases = new ArrayList<>();
        List<Integer> words = new ArrayList<>();
        long from = 0;
        for (int token : said) {
            if (token < END) {
                words.add(token);
                continue;
            }
            long time = Math.clamp((long) (token - TIME_ZERO) * MILLIS_PER_TIME, from, millis);
            if (!words.isEmpty()) {
                phrases.add(new Utterance(new TimeRange(from, time), vocabulary.text(words)));
                words.clear();
            }
            from = time;
        }
        if (!words.isEmpty()) {
            phrases.add(new Utterance(new TimeRange(from, millis), vocabulary.text(words)));
        }
        return phrases;
    }

    private static void forbid(float[] logits, int from, int to) {
        Arrays.fill(logits, from, Math.max(from, Math.min(to, logits.length)), Float.NEGATIVE_INFINITY);
    }

    private static int best(float[] logits, int from, int to) {
        int best = from;
        for (int i = from; i < to; i++) {
            best = logits[i] > logits[best] ? i : best;
        }
        return best;
    }

    /// The log-sum-exp of the logits in a range.
    private static double sum(float[] logits, int from, int to) {
        double max = logits[best(logits, from, to)];
        double sum = 0;
        for (int i = from; i < to && max > Double.NEGATIVE_INFINITY; i++) {
            sum += Math.exp(logits[i] - max);
        }
        return max + Math.log(sum);
    }

    @Override
    public void close() throws OrtException {
        encoder.close();
        decoder.close();
    }

    /// The decoder's key-value cache, so that each step processes only one new token.
    private final class KeyValueCache implements AutoCloseable {
        private final OnnxTensor sound;
        private final Map<String, OnnxTensor> past = new HashMap<>();
        private final List<OrtSession.Result> results = new ArrayList<>();
        private final Set<String> outputs = new HashSet<>(Set.of("logits"));

        KeyValueCache(OnnxTensor sound) throws OrtException {
            this.sound = sound;
            for (int i = 0; i < layers; i++) {
                for (String part : List.of("decoder.key", "decoder.value", "encoder.key", "encoder.value")) {
                    outputs.add("present." + i + "." + part);
                }
            }
        }

        /// The logits for the token after these.
        float[] run(List<Integer> tokens) throws OrtException {
            long[][] batch = {tokens.stream().mapToLong(Integer::longValue).toArray()};
            boolean first = results.isEmpty();
            long[] empty = {1, sound.getInfo().getShape()[2] / 64, 0, 64};
            Map<String, OnnxTensor> inputs = new HashMap<>();
            try (var nothing = OnnxTensor.createTensor(onnx, FloatBuffer.allocate(0), empty);
                    var ids = OnnxTensor.createTensor(onnx, batch);
                    var useCache = OnnxTensor.createTensor(onnx, new boolean[] {!first})) {
                for (String output : outputs) {
                    if (output.startsWith("present")) {
                        inputs.put(output.replace("present", "past_key_values"), past.getOrDefault(output, nothing));
                    }
                }
                inputs.put("input_ids", ids);
                inputs.put("encoder_hidden_states", sound);
                inputs.put("use_cache_branch", useCache);
                var result = decoder.run(inputs, outputs);
                for (String output : outputs) {
                    // The encoder's keys and values never change after the first step.
                    if (output.startsWith("present") && (first || output.contains("decoder"))) {
                        past.put(output, (OnnxTensor) result.get(output).orElseThrow());
                    }
                }
                if (results.size() > 1) {
                    results.removeLast().close();
                }
                results.add(result);
                var logits = (float[][][]) result.get("logits").orElseThrow().getValue();
                return logits[0][tokens.size() - 1];
            }
        }

        @Override
        public void close() {
            results.forEach(OrtSession.Result::close);
        }
    }
}
