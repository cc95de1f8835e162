package onsite.app.study.importpreview;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import onsite.app.study.importpreview.ImportQuestion.Choice;

/// The user's answers, and the questions that came up during one reading of the input.
public final class ImportAnswers {
    public static final Choice SKIP = new Choice("skip", "Leave it out");

    private final Map<String, String> given = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> used = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, ImportQuestion> asked = new LinkedHashMap<>();

    public ImportAnswers(Map<String, String> given) {
        this.given.putAll(given);
    }

    /// Records a question, and returns the id of its answer.
    ///
    /// @param evident the answer that the input itself gives, which the user can still change
    public Optional<String> ask(String key, String text, List<Choice> choices, Optional<String> evident) {
        Optional<String> answer = given(key, choices).or(() -> evident);
        asked.put(key, new ImportQuestion(key, text, choices, answer));
        return answer;
    }

    /// What the user typed in place of Onsite's reading, such as a problem's title. It stays [#unused] if it makes no
    /// sense to the reader.
    public <T> Optional<T> typed(String key, Function<String, Optional<T>> reader) {
        Optional<T> answer = typed(key).flatMap(reader);
        answer.ifPresent(_ -> used.add(key));
        return answer;
    }

    private Optional<String> typed(String key) {
        return Optional.ofNullable(given.get(key)).map(String::strip).filter(text -> !text.isEmpty());
    }

    /// Whether the user chose to leave out an item of the preview.
    public boolean skips(String key) {
        return given(key, List.of(SKIP)).isPresent();
    }

    private Optional<String> given(String key, List<Choice> choices) {
        Optional<String> answer = choices.stream()
                .map(Choice::id)
                .filter(id -> id.equalsIgnoreCase(given.get(key)))
                .findFirst();
        answer.ifPresent(_ -> used.add(key));
        return answer;
    }

    public List<ImportQuestion> questions() {
        return List.copyOf(asked.values());
    }

    public List<ImportQuestion> open() {
        return asked.values().stream()
                .filter(question -> question.answer().isEmpty())
                .toList();
    }

    /// The answers that fit no question, each as `KEY=ANSWER`.
    public List<String> unused() {
        return given.keySet().stream()
                .filter(key -> typed(key).isPresent())
                .filter(key -> !used.contains(key))
                .map(key -> key + "=" + given.get(key))
                .toList();
    }
}
