package onsite.rubrics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import onsite.exercise.interview.Level;

/// The yes-or-no questions that a reader answers about one type of answer.
///
/// @param deeper follow-up questions that fit any claim, for the second and third level
public record Rubric(String name, List<Criterion> criteria, List<RedFlag> flags, List<String> deeper) {
    /// The criterion of stories and projects that only counts if the reader answered it.
    static final String SIZE = "size";

    /// @param needed the lowest level at which a yes needs it; empty if only a strong yes does
    /// @param scope whether missing it lowers the level that the answer fits, instead of the vote
    /// @param code whether it's about the code, and quotes that. Only a model answers it
    /// @param asks the question for the reader
    /// @param probe the question for a candidate who hasn't covered it
    /// @param followUp the question after the round, usually the same; `{note}` stands for the answer's note
    /// @param missed advice; `{note}` stands for the answer's note
    public record Criterion(
            String id,
            String name,
            Optional<Level> needed,
            boolean scope,
            boolean code,
            String asks,
            String probe,
            String followUp,
            String missed) {

        public boolean isNeededAt(Level level) {
            return needed.filter(from -> from.compareTo(level) <= 0).isPresent();
        }

        /// Criteria of a higher level are left out.
        public boolean countsAt(Level level) {
            return needed.isEmpty() || isNeededAt(level);
        }
    }

    /// @param asks the question for the reader
    /// @param says the explanation for the candidate
    public record RedFlag(String id, String name, String asks, String says) {
        /// The flag for words that instruct the reader. It leaves the round without a vote.
        public static final String STEERING = "steering";
    }

    public Rubric {
        criteria = List.copyOf(criteria);
        flags = List.copyOf(flags);
        deeper = List.copyOf(deeper);
    }

    public Optional<Criterion> criterion(String id) {
        return criteria.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    public boolean isAboutCode(String question) {
        return criterion(question).filter(Criterion::code).isPresent();
    }

    /// The criteria that an interviewer asks about during the round.
    List<Criterion> spoken() {
        return criteria.stream().filter(each -> !each.code()).toList();
    }

    /// Leaves out [#SIZE] and the criteria about the code unless the reader answered them.
    Rubric askedIn(Map<String, Finding> findings) {
        List<Criterion> asked = criteria.stream()
                .filter(each -> findings.containsKey(each.id())
                        || !(each.code() || each.id().equals(SIZE)))
                .toList();
        return new Rubric(name, asked, flags, deeper);
    }

    /// The reader's questions, by id.
    public SequencedMap<String, String> questions() {
        var questions = new LinkedHashMap<String, String>();
        criteria.forEach(each -> questions.put(each.id(), each.asks()));
        flags.forEach(each -> questions.put(each.id(), each.asks()));
        return questions;
    }
}
