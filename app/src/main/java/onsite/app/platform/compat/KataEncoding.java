package onsite.app.platform.compat;

import java.util.Optional;
import onsite.concurrency.Interleaving;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Failure;

/// An interleaving is JSON in the failure's `input`. A code review's events store the same text.
public final class KataEncoding {
    private KataEncoding() {}

    public static String json(Interleaving order) {
        return EmbeddedJson.write(order);
    }

    /// @throws IllegalArgumentException unless the text is from [#json]
    public static Interleaving parse(String json) {
        return EmbeddedJson.read(json, Interleaving.class);
    }

    static Judgement encode(Judgement judgement, Interleaving order) {
        return withInput(judgement, Optional.of(json(order)));
    }

    static Judgement decode(Judgement judgement) {
        Optional<String> json = judgement.failure().flatMap(Failure::input);
        if (json.isEmpty()) {
            return judgement;
        }
        return withInput(judgement, Optional.empty()).withEvidence(parse(json.get()));
    }

    private static Judgement withInput(Judgement judgement, Optional<String> input) {
        return judgement.withFailure(judgement.failure().orElseThrow().withInput(input));
    }
}
