package onsite.interviewer;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;

/// What a language model knows before it interviews. It stays the same from turn to turn, so that a provider can cache
/// it. It never has reference code.
///
/// @param brief how to hold this kind of round, from the content
/// @param task as the candidate sees it
/// @param facts prepared questions with their answers
/// @param notes what only the interviewer knows, such as the expected approach; may be empty
public record Briefing(
        String brief, Level level, Optional<Company> company, String task, List<String> facts, String notes) {

    /// A model's whole reply if it keeps quiet. Providers treat an empty one as a failure.
    static final String SILENCE = "(silent)";

    private static final String INSTRUCTIONS = readInstructions();

    public Briefing {
        facts = List.copyOf(facts);
    }

    private static String readInstructions() {
        try (InputStream in = Objects.requireNonNull(Briefing.class.getResourceAsStream("interviewer.md"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String text() {
        var text = new StringJoiner("\n\n");
        text.add(INSTRUCTIONS
                .replace("{level}", level.label().toLowerCase(Locale.ROOT))
                .replace("{silence}", SILENCE));
        addSection(text, "This kind of round", brief);
        company.ifPresent(it -> addSection(text, "How " + it.name() + " interviews", list(it.style())));
        addSection(text, "The task", task);
        addSection(text, "Prepared facts", list(facts));
        addSection(text, "Your private notes", notes);
        return text.toString();
    }

    private static void addSection(StringJoiner text, String heading, String body) {
        if (!body.isBlank()) {
            text.add("## " + heading).add(body.strip());
        }
    }

    private static String list(List<String> items) {
        return items.stream().map(item -> "- " + item.strip()).collect(Collectors.joining("\n"));
    }
}
