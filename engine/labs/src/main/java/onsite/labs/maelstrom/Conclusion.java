package onsite.labs.maelstrom;

import java.util.List;
import java.util.stream.Stream;

/// The verdict of a Maelstrom run, with its explanation.
///
/// @param evidence the requests that show it, one per line
public record Conclusion(Validity validity, String sentence, List<String> evidence) {
    public enum Validity {
        VALID,
        INVALID,
        UNKNOWN
    }

    public Conclusion {
        evidence = List.copyOf(evidence);
    }

    static Conclusion valid(String sentence) {
        return new Conclusion(Validity.VALID, sentence, List.of());
    }

    static Conclusion invalid(String sentence, String... evidence) {
        return new Conclusion(
                Validity.INVALID, sentence, Stream.of(evidence).distinct().toList());
    }

    static Conclusion unknown(String sentence, String... evidence) {
        return new Conclusion(Validity.UNKNOWN, sentence, List.of(evidence));
    }

    boolean isInvalid() {
        return validity == Validity.INVALID;
    }
}
