package onsite.debrief;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;

/// What Onsite knows about a round without reading a word of it. The components are part of the data format.
///
/// @param headline a sentence or two, such as `Accepted in 24 minutes, with one hint.`; may be empty
/// @param alone what counts while nobody has graded the round; empty if it takes a reader, or there's too little work
public record Measured(List<String> headline, List<Fact> facts, Optional<Ceiling> ceiling, Optional<Grade> alone) {

    public static final Measured NOTHING = new Measured(List.of(), List.of(), Optional.empty(), Optional.empty());

    public Measured {
        headline = List.copyOf(headline);
        facts = List.copyOf(facts);
    }

    /// Whether no reader could make it a yes.
    public boolean rulesOutYes() {
        return ceiling.filter(it -> !it.allows(Grade.YES)).isPresent();
    }

    String text() {
        String lines =
                Stream.concat(headline.stream(), facts.stream().map(Fact::line)).collect(Collectors.joining("\n"));
        return (lines.isEmpty() ? "Nothing was run." : lines)
                + ceiling.map(it -> "\n\nThe ceiling is **" + it.grade().label().toLowerCase(Locale.ROOT) + "**. "
                                + it.reason())
                        .orElse("");
    }
}
