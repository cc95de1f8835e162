package onsite.app.store;

/// The id of a journal's owner.
///
/// @param n the primary key in the table `people`
public record Person(long n) {
    /// The user in single-user mode. Every database has this row.
    public static final Person LOCAL = new Person(1);
}
