package onsite.app.objectdesign;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.editor.StagedAttempt;
import onsite.app.web.Html;
import onsite.exercise.Language;

/// The view model of one stage of an object design in the editor.
///
/// @param refactoring whether the candidate starts with working code
/// @param onlyJava whether the design exists in no other language
/// @param given provided files that the candidate's classes use
/// @param classes the diagram of the code in the editor
public record ObjectDesignView(
        boolean refactoring,
        boolean onlyJava,
        Language language,
        int stage,
        List<StagedAttempt.Part> parts,
        StageRequirement requirement,
        List<Given> given,
        ClassDiagram classes) {

    /// @param changed whether the interviewer changed it at this stage
    public record Given(String name, String source, boolean changed) {}

    /// @param strong the points that a strong candidate makes
    public record Solution(
            Language language,
            int stage,
            ClassDiagram classes,
            Map<String, String> files,
            Optional<Html> strong,
            Optional<Html> followUps) {}

    /// The language's term for a class.
    public String noun() {
        return language == Language.GO ? "type" : "class";
    }

    public String nouns() {
        return language == Language.GO ? "types" : "classes";
    }

    /// The files that the interviewer changed at this stage, such as `Size and Vehicle`.
    public String changed() {
        List<String> names = given.stream()
                .filter(Given::changed)
                .map(file -> file.name().replace(".java", ""))
                .toList();
        return names.size() < 2
                ? String.join("", names)
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }
}
