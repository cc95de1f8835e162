package onsite.app.platform.cards;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.exercise.KebabCaseEnum;

/// Whether the candidate studies one of their decks. A deck without such an entry is active.
public record CardDeckState(String name, Status status) {
    public static final JournalEntryKind<CardDeckState> KIND =
            JournalEntryKind.of("card-deck", CardDeckState.class, Trait.LATEST_WINS, Trait.COUNTED_BY_ID);

    public enum Status implements KebabCaseEnum {
        ACTIVE,
        PAUSED,
        REMOVED
    }
}
