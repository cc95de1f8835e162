package onsite.catalog.guide;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import onsite.exercise.Slug;

/// The prerequisite graph of topics.
///
/// A problem belongs to the most advanced topics that match its tags: those that aren't a prerequisite of another
/// match. So a topic holds the problems you can try once you've learned it, and new problems are placed automatically.
///
/// @param topics in topological order
public record Roadmap(List<Topic> topics, RecommendedProblemCounts targets) {

    /// How much it matters to know a topic, most important first.
    public enum Priority {
        MUST,
        SHOULD,
        NICE
    }

    /// How often interviewers ask about a topic, most often first. An estimate, not a count.
    public enum Frequency {
        OFTEN,
        SOMETIMES,
        RARELY,
        ALMOST_NEVER
    }

    /// @param id a slug, used in URLs
    /// @param sentence what the topic is useful for
    /// @param prerequisites the ids of its direct prerequisites
    /// @param problems at least one
    public record Topic(
            String id,
            String name,
            String sentence,
            Optional<Priority> priority,
            Optional<Frequency> asked,
            List<String> prerequisites,
            SortedSet<Slug> problems) {
        public Topic {
            prerequisites = List.copyOf(prerequisites);
            problems = Collections.unmodifiableSortedSet(new TreeSet<>(problems));
        }
    }

    public Roadmap {
        topics = List.copyOf(topics);
    }

    public Optional<Topic> topic(String id) {
        return topics.stream().filter(topic -> topic.id().equals(id)).findFirst();
    }
}
