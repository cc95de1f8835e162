package onsite.objectdesign;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// An object-oriented design exercise.
///
/// @param aliases other names and search terms
/// @param refactoring the skill to practice, such as `SOLID: open–closed`, if candidates restructure the tangled
///     solution instead of starting from scratch
/// @param minutes for all stages together
/// @param talk the interviewer's answers, hints, and model answers, in Markdown
/// @param editions by language, always including Java. `stages` and `talk` are those of Java, unless the design comes
///     from [#in]
public record ObjectDesign(
        Slug slug,
        String name,
        List<String> aliases,
        Difficulty difficulty,
        Optional<String> refactoring,
        int minutes,
        List<DesignStage> stages,
        ScenarioSetupLegend legend,
        String talk,
        Map<Language, Edition> editions) {
    public ObjectDesign {
        aliases = List.copyOf(aliases);
        stages = List.copyOf(stages);
        editions = Map.copyOf(editions);
    }

    /// The language-specific parts of a design.
    public record Edition(List<DesignStage> stages, String talk) {
        public Edition {
            stages = List.copyOf(stages);
        }
    }

    /// Returns the supported languages, Java first.
    public List<Language> languages() {
        return editions.keySet().stream().sorted().toList();
    }

    /// Returns this design with another language's code and texts, or empty if it lacks that language.
    public Optional<ObjectDesign> in(Language language) {
        return Optional.ofNullable(editions.get(language))
                .map(it -> new ObjectDesign(
                        slug,
                        name,
                        aliases,
                        difficulty,
                        refactoring,
                        minutes,
                        it.stages(),
                        legend,
                        it.talk(),
                        editions));
    }
}
