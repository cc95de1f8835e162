package onsite.labs.maelstrom;

import java.util.List;
import java.util.stream.Stream;

/// The verdict of a Maelstrom run, with its explanation.
///
/// @param evidence the requests that show it, one per line
public record RunVerdict(Validity validity, String sentence, List<String> evidence) {
    public enum Validity {
        VALID,
        INVALID,
        UNKNOWN
    }

    public RunVerdict {
        evidence = List.copyOf(evidence);
    }

    static RunVerdict valid(String sentence) {
        return new RunVerdict(Validity.VALID, sentence, List.of());
    }

    static RunVerdict invalid(String sentence, String... evidence) {
        return new RunVerdict(
                Validity.INVALID, sentence, Stream.of(evidence).distinct().toList());
    }

    static RunVerdict unknown(String sentence, String... evidence) {
        return new RunVerdict(Validity.UNKNOWN, sentence, List.of(evidence));
    }

    boolean isInvalid() {
        return validity == Validity.INVALID;
    }
}
