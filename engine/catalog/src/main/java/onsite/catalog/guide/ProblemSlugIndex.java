package onsite.catalog.guide;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import onsite.catalog.yaml.YamlLocations;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// The problems that the guide's files may refer to.
///
/// @param problems the valid ones
/// @param folders the names of all packages, including broken ones, which may be referred to as well
record ProblemSlugIndex(Map<Slug, Problem> problems, Collection<String> folders) {

    /// Whether every package could be read.
    boolean isWhole() {
        return problems.size() == folders.size();
    }

    /// Reports unknown problems under a record's `problems` key.
    void requireKnown(Record record, List<Slug> named, YamlLocations lines) {
        lines.requireKnown(record, "problems", named, folders, "problem");
    }

    /// The named problems that could be read, and those with one of the topics.
    SortedSet<Slug> selected(List<Slug> named, List<Slug> topics) {
        var selected = new TreeSet<>(named);
        selected.retainAll(problems.keySet());
        problems.values().stream()
                .filter(problem -> isAbout(problem, topics))
                .map(Problem::slug)
                .forEach(selected::add);
        return selected;
    }

    static boolean isAbout(Problem problem, List<Slug> topics) {
        return topics.stream().anyMatch(topic -> problem.topics().contains(topic.text()));
    }
}
