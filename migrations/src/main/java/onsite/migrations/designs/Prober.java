package onsite.migrations.designs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.exercise.interview.Level;
import onsite.migrations.advice.Rubric;
import onsite.migrations.advice.Rubric.Criterion;

/// Picks the interviewer's next question about an answer. It takes the rubric's prepared probes, needed criteria
/// first. To replay an older conversation, it follows a model's claim for up to three levels.
///
/// @param limit the most questions about one answer
record Prober(Rubric rubric, Level level, int limit) {
    private static final int DEPTH_MAX = 3;

    /// @param asked the earlier questions about this answer, in order
    /// @param covered the topics that the candidate has dealt with, as of this turn
    /// @param proposed a model's question, which only the messages of older design interviews have
    /// @return empty if nothing is left to ask
    Optional<Probe> next(List<Probe> asked, Set<String> covered, Optional<Probe> proposed) {
        if (asked.size() >= limit) {
            return Optional.empty();
        }
        Predicate<Probe> isNew =
                probe -> asked.stream().noneMatch(each -> each.question().equals(probe.question()));
        return proposed.filter(probe -> depth(asked, probe.topic()) < DEPTH_MAX)
                .flatMap(probe -> wordings(probe, asked, covered).filter(isNew).findFirst())
                .or(() -> rubric.criteria().stream()
                        .filter(each ->
                                each.countsAt(level) && !covered.contains(each.id()) && depth(asked, each.id()) == 0)
                        .min(Comparator.comparing(each -> !each.isNeededAt(level)))
                        .map(each -> new Probe(each.id(), each.probe())));
    }

    /// The model's own question, and then the prepared ones for this level.
    private Stream<Probe> wordings(Probe proposed, List<Probe> asked, Set<String> covered) {
        String topic = proposed.topic();
        boolean fresh = depth(asked, topic) == 0 && !covered.contains(topic);
        List<String> questions = new ArrayList<>();
        if (!proposed.question().isEmpty()) {
            questions.add(proposed.question());
        }
        if (fresh) {
            rubric.criterion(topic).map(Criterion::probe).ifPresent(questions::add);
        }
        questions.addAll(rubric.deeper());
        return questions.stream().map(question -> new Probe(topic, question));
    }

    private static long depth(List<Probe> asked, String topic) {
        return asked.stream().filter(each -> each.topic().equals(topic)).count();
    }
}
