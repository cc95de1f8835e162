package onsite.app.platform.store;

import onsite.exercise.KebabCaseEnum;

/// Whether the candidate studies one of their decks. A deck without such an entry is active.
public record CardDeckState(String name, Status status) {
    public enum Status implements KebabCaseEnum {
        ACTIVE,
        PAUSED,
        REMOVED
    }
}
