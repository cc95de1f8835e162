package onsite.localmodels.models;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Computes sentence embeddings: sentences with similar meanings get similar vectors. Thread-safe. Get it from
/// [ModelStore#embedder].
public final class Embedder {
    private static final int TOKENS_MAX = 128;

    /// A word with its contextual embedding.
    public static final class Word {
        private final String text;
        private final float[] vector;

        private Word(String text, float[] vector) {
            this.text = text;
            this.vector = vector;
        }

        public String text() {
            return text;
        }

        public double similarity(Word other) {
            return Embedder.similarity(vector, other.vector);
        }
    }

    private static final class Reading {
        private final float[] vector;
        private final List<Word> words;

        private Reading(float[] vector, List<Word> words) {
            this.vector = vector;
            this.words = words;
        }
    }

    private final WordPiece tokenizer;
    private final OrtEnvironment onnx;
    private final OrtSession model;
    private final Map<String, float[]> vectors = recent(4_000); // 6 MB
    private final Map<String, List<Word>> words = recent(400); // about as much

    Embedder(Path folder) throws IOException, OrtException {
        tokenizer = new WordPiece(folder.resolve("vocab.txt"));
        onnx = Onnx.environment();
        try (var options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(1); // candidates need the processor for their code
            model = onnx.createSession(
                    folder.resolve("onnx/model_quantized.onnx").toString(), options);
        }
    }

    /// About 0 for unrelated sentences, above 0.5 for the same subject, and 1 for the same words.
    public double similarity(String a, String b) {
        return similarity(embed(a), embed(b));
    }

    /// Returns a unit vector, which callers must not modify. Takes a few milliseconds unless it's cached, and
    /// truncates the sentence after about 100 words.
    public float[] embed(String sentence) {
        float[] vector = vectors.get(sentence);
        return vector == null ? read(sentence).vector : vector;
    }

    /// The words of a sentence, each with its contextual embedding.
    public List<Word> words(String sentence) {
        List<Word> known = words.get(sentence);
        return known == null ? read(sentence).words : known;
    }

    /// Whether a lower-case word is a single token in the vocabulary, as all common words are.
    public boolean knows(String word) {
        return tokenizer.knows(word);
    }

    private Reading read(String sentence) {
        List<String> texts = WordPiece.words(sentence);
        float[][] states = states(tokenizer.tokens(texts, TOKENS_MAX));
        List<Word> found = new ArrayList<>();
        int from = 1;
        for (String text : texts) {
            int to = from + tokenizer.pieces(text).size();
            if (to < states.length && Character.isLetterOrDigit(text.charAt(0))) {
                found.add(new Word(text, mean(Arrays.copyOfRange(states, from, to))));
            }
            from = to;
        }
        var reading = new Reading(mean(states), List.copyOf(found));
        vectors.put(sentence, reading.vector);
        words.put(sentence, reading.words);
        return reading;
    }

    private static <T> Map<String, T> recent(int most) {
        return Collections.synchronizedMap(new LinkedHashMap<>(most, 1, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, T> eldest) {
                return super.size() > most;
            }
        });
    }

    /// The cosine similarity of two unit vectors.
    public static double similarity(float[] a, float[] b) {
        double product = 0;
        for (int i = 0; i < a.length; i++) {
            product += a[i] * b[i];
        }
        return product;
    }

    /// The hidden state of each token.
    private float[][] states(long[] tokens) {
        long[] all = new long[tokens.length];
        Arrays.fill(all, 1);
        try (var ids = OnnxTensor.createTensor(onnx, new long[][] {tokens});
                var mask = OnnxTensor.createTensor(onnx, new long[][] {all});
                var types = OnnxTensor.createTensor(onnx, new long[][] {new long[tokens.length]});
                var result = model.run(Map.of(
                        "input_ids", ids,
                        "attention_mask", mask,
                        "token_type_ids", types))) {
            return ((float[][][]) result.get(0).getValue())[0];
        } catch (OrtException e) {
            throw new IllegalStateException("The model for meaning failed.", e);
        }
    }

    private static float[] mean(float[][] vectors) {
        float[] sum = new float[vectors[0].length];
        for (float[] vector : vectors) {
            for (int i = 0; i < sum.length; i++) {
                sum[i] += vector[i];
            }
        }
        return unit(sum);
    }

    /// Normalizes to length 1. The zero vector stays zero.
    public static float[] unit(float[] vector) {
        float length = (float) Math.sqrt(similarity(vector, vector));
        float[] unit = new float[vector.length];
        for (int i = 0; length > 0 && i < unit.length; i++) {
            unit[i] = vector[i] / length;
        }
        return unit;
    }
}
