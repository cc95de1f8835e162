package onsite.app.platform.roundkinds;

import java.util.List;
import java.util.Optional;

/// Asks the candidate about a failing case that takes several lines.
public final class EvidenceQuestion {
    private static final int CHARACTERS_MAX = 2_000;

    private EvidenceQuestion() {}

    /// @param lines plain text, which may come from the candidate's program
    /// @return Markdown; empty if the case is blank or too long, because a part of it may not fail
    public static Optional<String> of(String question, List<String> lines) {
        String evidence = String.join("\n", lines).strip();
        if (evidence.isEmpty() || evidence.length() > CHARACTERS_MAX || evidence.contains("```")) {
            return Optional.empty();
        }
        return Optional.of(question + "\n\n```\n" + evidence + "\n```");
    }
}
