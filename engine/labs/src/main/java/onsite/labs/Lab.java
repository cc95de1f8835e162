package onsite.labs;

import java.util.List;
import java.util.Map;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.labs.program.LabSource;

/// An exercise in which candidates build a backend component in stages.
///
/// @param minutes for all stages
/// @param order within its chapter, from easiest to hardest
/// @param type the name of the class, such as `LikeCounter`
/// @param starters one for each language
/// @param interview the interview questions that it prepares for, in Markdown
/// @param editorial Markdown
public record Lab(
        Slug slug,
        String name,
        List<String> aliases,
        Difficulty difficulty,
        List<String> topics,
        int minutes,
        LabChapter chapter,
        int order,
        String type,
        Map<Language, String> starters,
        List<LabStage> stages,
        String interview,
        String editorial) {
    public Lab {
        aliases = List.copyOf(aliases);
        topics = List.copyOf(topics);
        starters = Map.copyOf(starters);
        stages = List.copyOf(stages);
    }

    /// Such as `like_counter.py`.
    public String file(Language language) {
        return LabSource.file(type, language);
    }

    public LabSource source(Language language, String text) {
        return new LabSource(language, type, text);
    }

    /// The languages that it has starting code and solutions in.
    public List<Language> languages() {
        return starters.keySet().stream().sorted().toList();
    }
}
