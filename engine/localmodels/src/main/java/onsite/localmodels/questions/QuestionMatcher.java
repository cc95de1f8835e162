package onsite.localmodels.questions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import onsite.exercise.InterviewerNotes.Question;
import onsite.localmodels.models.Embedder;
import onsite.localmodels.models.ModelStore;
import onsite.localmodels.models.PretrainedModel;
import onsite.localmodels.questions.KeywordMatcher.Match;
import org.jspecify.annotations.Nullable;

/// Matches a typed question to a prepared one: by keywords and embeddings if the model is installed, and by keywords
/// alone otherwise. Thread-safe.
public final class QuestionMatcher {
    private final ModelStore models;
    private final AtomicBoolean prepared = new AtomicBoolean();
    private @Nullable IntentClassifier intents;

    public QuestionMatcher(ModelStore models) {
        this.models = models;
    }

    public boolean hasEmbeddings() {
        return models.embedder().isPresent();
    }

    /// Loads the model in the background, so that the first question needn't wait two seconds.
    public void prepare() {
        if (!prepared.get() && models.find(PretrainedModel.MEANING).isPresent() && !prepared.getAndSet(true)) {
            Thread.ofPlatform()
                    .daemon()
                    .name("preparing-meaning")
                    .start(() -> models.embedder().ifPresent(this::intents));
        }
    }

    /// @param questions by their numbers; may include [StatementSentenceAnswers]
    public Match match(String typed, Map<Integer, Question> questions) {
        return clues(typed, questions)
                .map(clues -> MatchDecision.of(typed, questions, FeatureWeights.FITTED.chances(clues)))
                .orElseGet(() -> KeywordMatcher.match(typed, questions));
    }

    /// Like [#match], but asks back less often. Unless a prepared answer is sure, a likely sentence of the statement
    /// is quoted, and a general question gets the constraints. Neither can be mistaken for a yes or a no.
    public Match matchOrQuote(String typed, Map<Integer, Question> questions) {
        Optional<Map<Integer, Double>> chances = clues(typed, questions).map(FeatureWeights.FITTED::chances);
        Match match = chances.map(it -> MatchDecision.of(typed, questions, it))
                .orElseGet(() -> KeywordMatcher.match(typed, questions));
        if (match.sure()) {
            return match;
        }
        if (questions.containsKey(KeywordMatcher.CONSTRAINTS) && isGeneral(typed, questions, match)) {
            return new Match(true, List.of(KeywordMatcher.CONSTRAINTS));
        }
        return chances.flatMap(it -> MatchDecision.likelyQuote(questions, it))
                .map(quote -> new Match(true, List.of(quote)))
                .orElse(match);
    }

    /// The constraints don't say what to return, nor anything about an input of the candidate's own.
    private boolean isGeneral(String typed, Map<Integer, Question> questions, Match unsure) {
        if (QuestionPatterns.asksWhatToDo(typed)
                || !QuestionPatterns.values(typed).isEmpty()) {
            return false;
        }
        return models.embedder()
                .map(embedder -> IntentClassifier.isGeneral(intents(embedder).chances(embedder.embed(typed))))
                .orElseGet(() -> KeywordMatcher.isGeneral(typed, questions.values())
                        && unsure.questions().stream().allMatch(number -> number == KeywordMatcher.CONSTRAINTS));
    }

    /// The features of each question, by its number. Empty without the model, or without anything to compare.
    public Optional<Map<Integer, Map<MatchFeature, Double>>> clues(String typed, Map<Integer, Question> questions) {
        Optional<Embedder> model = models.embedder();
        if (questions.isEmpty() || typed.chars().noneMatch(Character::isLetter)) {
            return Optional.empty();
        }
        return model.map(embedder -> new FeatureExtractor(embedder, intents(embedder), typed, questions).all());
    }

    private synchronized IntentClassifier intents(Embedder embedder) {
        if (intents == null) {
            intents = new IntentClassifier(embedder);
        }
        return intents;
    }
}
