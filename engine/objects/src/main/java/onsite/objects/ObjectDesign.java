package onsite.objects;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// A problem for an interview about object-oriented design.
///
/// @param aliases other names and words by which people look for it
/// @param refactoring what people practice, such as `SOLID: open–closed`, if they restructure the
///   tangled solution instead of starting from scratch
/// @param minutes for all stages together
/// @param talk Markdown: what the interviewer answers, hints, and what a strong candidate says
/// @param editions in each language that it has, which always include Java. `stages` and `talk` are
///   those of Java, unless the design comes from [#in]
public record ObjectDesign(
        Slug slug,
        String name,
        List<String> aliases,
        Difficulty difficulty,
        Optional<String> refactoring,
        int minutes,
        List<DesignStage> stages,
        Legend legend,
        String talk,
        Map<Language, Edition> editions) {
    public ObjectDesign {
        aliases = List.copyOf(aliases);
        stages = List.copyOf(stages);
        editions = Map.copyOf(editions);
    }

    /// A design that only exists in Java.
    public ObjectDesign(
            Slug slug,
            String name,
            List<String> aliases,
            Difficulty difficulty,
            Optional<String> refactoring,
            int minutes,
            List<DesignStage> stages,
            Legend legend,
            String talk) {
        this(
                slug,
                name,
                aliases,
                difficulty,
                refactoring,
                minutes,
                stages,
                legend,
                talk,
                Map.of(Language.JAVA, new Edition(stages, talk)));
    }

    /// What differs between languages.
    public record Edition(List<DesignStage> stages, String talk) {
        public Edition {
            stages = List.copyOf(stages);
        }
    }

    /// Java comes first.
    public List<Language> languages() {
        return editions.keySet().stream().sorted().toList();
    }

    /// The same design with the code and the texts of a language. Empty if it doesn't have them.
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
