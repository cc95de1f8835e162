package onsite.objectdesign.churn;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.Language;
import onsite.objectdesign.SubmittedDesign;

/// How much existing logic a new requirement changed, and how much it could simply add.
///
/// @param edits the old functions whose logic changed, most changed first
/// @param newTypes how many more types there are than before
/// @param newFunctions those that no old function turned into, without constructors
public record CodeChurn(List<Edit> edits, int newTypes, int newFunctions) {
    /// Matching functions takes quadratic time.
    private static final int CHARACTERS_MAX = 64 * 1024;

    /// @param function such as `ParkingLot.park()`
    /// @param statements added, edited or removed; at least 1
    public record Edit(String function, int statements) {}

    public CodeChurn {
        edits = List.copyOf(edits);
    }

    /// Compares two versions of a design, without their tests.
    ///
    /// @return empty if either has more than 64 KB of code
    public static Optional<CodeChurn> between(
            Language language, Map<String, String> before, Map<String, String> after) {
        return read(language, before)
                .flatMap(old -> read(language, after).map(now -> new ChurnCounter(old, now).count()));
    }

    private static Optional<SourceCode> read(Language language, Map<String, String> files) {
        Map<String, String> sources = SubmittedDesign.sources(language, files);
        return sources.values().stream().mapToInt(String::length).sum() > CHARACTERS_MAX
                ? Optional.empty()
                : Optional.of(new SourceCode(language, sources));
    }

    /// The number of statements in all edits.
    public int changed() {
        return edits.stream().mapToInt(Edit::statements).sum();
    }
}
