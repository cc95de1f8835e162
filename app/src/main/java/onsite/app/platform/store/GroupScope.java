package onsite.app.platform.store;

/// The scopes that belong to no single person.
public enum GroupScope implements WriteScope {
    /// Members, tokens, sign-in attempts, classes, assignments and consents. Nobody's practice waits for it.
    ACCOUNTS,

    /// Excludes every other writer, so it's only for rare changes, such as erasing a person.
    EVERYTHING
}
