package onsite.app.platform.store;

/// The id of a journal's owner.
///
/// @param n the primary key in the table `people`
public record PersonId(long n) implements WriteScope {
    /// The user in single-user mode. Every database has this row.
    public static final PersonId LOCAL = new PersonId(1);
}
