package onsite.app.study.lists;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import onsite.app.platform.problemlists.ExerciseSearch.Found;
import onsite.app.platform.problemlists.ExerciseSearch.Rank;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.exercise.ExerciseInfo;
import onsite.localmodels.models.Embedder;
import onsite.localmodels.models.ModelStore;
import onsite.localmodels.models.PretrainedModel;

/// Semantic search: finds exercises by embedding similarity.
///
/// Embedding all exercises takes seconds, so one background thread does it, starting at the first search. A request
/// only embeds its query. Thread-safe.
final class SemanticSearch {
    /// With this many keyword results, semantic search is skipped.
    private static final int ENOUGH = 3;

    private static final int RESULTS_MAX = 5;
    private static final double SIMILAR = 0.4;
    private static final int BEGINNING = 200; // characters of a statement

    /// How long to wait for embeddings; enough for a few new exercises. A browser opens only six connections, so
    /// longer waits would block its other requests.
    private static final int PATIENCE_MILLIS = 500;

    private final ModelStore models;
    private final Executor background;

    /// Of built-in exercises, keyed by the text from [#about]. The embedder's own cache would evict them on a busy
    /// group server.
    private final Map<String, float[]> vectors = new ConcurrentHashMap<>();

    /// @param exercises most similar first
    /// @param partial whether some exercises weren't compared, because they aren't embedded yet
    record Similar(List<ExerciseInfo> exercises, boolean partial) {
        static final Similar NONE = new Similar(List.of(), false);
    }

    /// The exercises that one user can find, and the vectors of their own.
    static final class Corpus {
        private final List<ExerciseInfo> exercises;
        private final Map<String, float[]> ownVectors;
        private CountDownLatch embedding = new CountDownLatch(0);

        /// In the order of the exercises; empty until all are embedded.
        private volatile List<float[]> allVectors = List.of();

        /// @param previous the same user's, before their exercises changed
        Corpus(List<ExerciseInfo> exercises, Optional<Corpus> previous) {
            this.exercises = exercises;
            this.ownVectors = previous.map(corpus -> corpus.ownVectors).orElseGet(ConcurrentHashMap::new);
        }
    }

    SemanticSearch(ModelStore models) {
        this(models, oneThread());
    }

    /// @param background runs one task at a time
    SemanticSearch(ModelStore models, Executor background) {
        this.models = models;
        this.background = background;
    }

    /// A single-thread executor whose thread exits when idle.
    private static Executor oneThread() {
        var threads = Thread.ofPlatform().daemon().name("preparing-search").factory();
        return new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    }

    /// Finds similar exercises to add to the keyword results. Empty without the model, or if the keyword results
    /// are good enough.
    Similar beside(List<Found> byWords, Corpus corpus, String typed) {
        if (models.find(PretrainedModel.MEANING).isEmpty() || models.loadError().isPresent()) {
            return Similar.NONE;
        }
        CountDownLatch embedded = prepare(corpus);
        if (byWords.size() >= ENOUGH
                || byWords.stream().anyMatch(found -> found.match().rank() != Rank.IN_TEXT)) {
            return Similar.NONE;
        }
        boolean partial = !await(embedded);
        if (vectors.isEmpty()) { // the model may still be loading
            return new Similar(List.of(), partial);
        }
        float[] wanted = models.embedder().orElseThrow().embed(typed);
        List<ExerciseInfo> known = byWords.stream().map(Found::exercise).toList();
        List<ExerciseInfo> closest = IntStream.range(0, corpus.exercises.size())
                .mapToObj(i -> Map.entry(corpus.exercises.get(i), similarity(wanted, corpus, i)))
                .filter(each -> each.getValue() >= SIMILAR)
                .filter(each -> !known.contains(each.getKey()))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(RESULTS_MAX)
                .map(Map.Entry::getKey)
                .toList();
        return new Similar(closest, partial);
    }

    /// @return a latch that opens when all of them are embedded
    private CountDownLatch prepare(Corpus corpus) {
        synchronized (corpus) {
            if (corpus.allVectors.isEmpty() && corpus.embedding.getCount() == 0) {
                List<float[]> known = corpus.exercises.stream()
                        .flatMap(each -> vector(corpus, each).stream())
                        .toList();
                if (known.size() == corpus.exercises.size()) {
                    corpus.allVectors = known;
                } else {
                    corpus.embedding = embedInBackground(corpus);
                }
            }
            return corpus.embedding;
        }
    }

    private CountDownLatch embedInBackground(Corpus corpus) {
        var embedded = new CountDownLatch(1);
        background.execute(() -> {
            try {
                models.embedder().ifPresent(embedder -> embed(embedder, corpus));
            } finally {
                embedded.countDown();
            }
        });
        return embedded;
    }

    private void embed(Embedder embedder, Corpus corpus) {
        corpus.exercises.forEach(each -> vectorsFor(corpus, each).computeIfAbsent(about(each), embedder::embed));
    }

    private Map<String, float[]> vectorsFor(Corpus corpus, ExerciseInfo exercise) {
        return ExerciseRegistry.isOwn(exercise) ? corpus.ownVectors : vectors;
    }

    private Optional<float[]> vector(Corpus corpus, ExerciseInfo exercise) {
        return Optional.ofNullable(vectorsFor(corpus, exercise).get(about(exercise)));
    }

    private static boolean await(CountDownLatch embedded) {
        try {
            return embedded.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// 0 until the exercise is embedded.
    private double similarity(float[] wanted, Corpus corpus, int position) {
        List<float[]> all = corpus.allVectors;
        Optional<float[]> vector =
                all.isEmpty() ? vector(corpus, corpus.exercises.get(position)) : Optional.of(all.get(position));
        return vector.map(each -> Embedder.similarity(wanted, each)).orElse(0.0);
    }

    private static String about(ExerciseInfo exercise) {
        String text = exercise.isBrief() ? "" : exercise.text().replace("`", "");
        return String.join(
                " ", exercise.name() + ".", exercise.question(), text.substring(0, Math.min(text.length(), BEGINNING)));
    }
}
