package onsite.app.platform.editor;

import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.ComplexityClass;
import onsite.exercise.text.HumanFormat;

/// A choice in the list from which the candidate states a complexity.
public record ComplexityOption(String notation, String words) {
    public static List<ComplexityOption> all() {
        return Stream.of(ComplexityClass.values())
                .map(growth -> new ComplexityOption(growth.notation(), HumanFormat.growth(growth)))
                .toList();
    }
}
