package onsite.app.interview.advice;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import onsite.app.platform.rounds.KeptRound;
import onsite.app.platform.store.JournalEntryKind;
import onsite.rubrics.advice.Weakness;

/// What was measured about a finished round's weaknesses, with the facts that it rests on. Only new facts replace it.
///
/// @param recorded whether the round had a transcript of speech
/// @param weaknesses by the index of each exercise. Questions have none here, because theirs come from the reading
public record KeptAdvice(
        KeptRound.Work work, KeptRound.Words words, boolean recorded, Map<Integer, List<Weakness>> weaknesses) {
    /// Keyed by the id of its round.
    public static final JournalEntryKind<KeptAdvice> KIND =
            JournalEntryKind.of("round-advice", KeptAdvice.class, JournalEntryKind.Trait.COMPUTED);

    public KeptAdvice {
        weaknesses = Collections.unmodifiableMap(new TreeMap<>(weaknesses));
    }
}
