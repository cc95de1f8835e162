/// Persistence for all user data: SQLite in the data folder, or PostgreSQL for a group.
///
/// A journal uses five tables. `people` has at least the local user. `entries` is the [Journal], an append-only log:
/// every action adds an entry, and only erasing deletes one. `submissions` and `judgements` hold submitted code and its
/// verdicts, and `drafts` holds whatever is autosaved ([DraftStore]). Other tables belong to their features.
///
/// - **An entry's record lives with its feature.** To add a kind, declare a [JournalEntryKind] beside the record, and
///   list it in `onsite.app.JournalKinds`. It needs no table, no SQL and no code for exports. Jackson maps the record
///   to JSON, and its constructor validates it on every path into the database.
/// - **Changing a record takes a migration**, even an empty one, so that older versions refuse the database.
/// - **The latest entry for an id wins.** A removal is a tombstone, an entry without a record, and undoing it is one
///   more entry. Timestamps for an id always increase, even if the clock was set back.
/// - **One writer per person.** Each transaction names its [WriteScope]. A reader that has seen a person's entry has
///   missed no earlier one of theirs. That doesn't hold across people, who write concurrently on PostgreSQL.
///
/// Once a write method returns, its data survives a crash of the process. An unusable data folder or database is
/// refused with one sentence ([StoreException]), and nothing changes.
///
/// The packages below this one are `database`, `export` and `erasure`.
@NullMarked
package onsite.app.platform.store;

import org.jspecify.annotations.NullMarked;
