package onsite.catalog.interview;

import java.util.List;
import java.util.Optional;
import onsite.exercise.Slug;

/// An invented story, told weakly and then well.
///
/// @param questions the slugs of the behavioral questions for which it's the closest example
/// @param asks the question that both tellings answer
public record StoryExample(
        Slug id,
        String name,
        List<Slug> questions,
        String asks,
        String weak,
        String strong,
        List<Difference> differences,
        Optional<Levels> levels) {

    /// @param weak a passage of the weak telling; empty if that has nothing about it
    /// @param strong a passage of the strong telling
    public record Difference(String name, Optional<String> weak, String strong, String why) {}

    /// The hardest question of the story's theme, answered at three levels.
    public record Levels(String asks, Answer mid, Answer senior, Answer staff) {}

    /// @param shows what separates it from the answer one level below
    public record Answer(String answer, String shows) {}

    public StoryExample {
        questions = List.copyOf(questions);
        differences = List.copyOf(differences);
    }
}
