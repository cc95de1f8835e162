/// Everything that people did, in SQLite under a home folder, or in PostgreSQL for a group.
///
/// A journal is in five tables; the others are for a group, such as [Members] and [Tickets].
/// `people` has at least the one whose computer it is. `entries` is the [Journal]: whatever a
/// person does adds an entry, and nothing changes or deletes one. An entry has a [Kind], which
/// names a record such as a story or an application. Jackson writes and reads the record as JSON,
/// and its constructor refuses what is wrong, on every way into the database. `submissions` and
/// `judgements` have the code that people submitted, and `drafts` what they were typing.
///
/// - **The latest entry for an id counts.** Removing something is an entry without a record, and
///   undoing that is one more entry. Each entry for an id gets a later time than the one before,
///   even if the clock was set back. So an import only adds the entries that are missing, and two
///   computers that exchange exports agree. An import names what was edited in the file, or written
///   differently on both computers ([EntryMerge]).
/// - **Rounds with a friend** have tables outside the journal, which aren't exported, and are
///   emptied after a month: [RoundLinks] and [SharedText].
/// - **Only [Transcripts] are erased** when somebody deletes them.
/// - **Add a kind** by adding a record and a constant in [Kind]. It needs no table, no SQL and no
///   code for exports. Change a record only so that it still reads old entries, with an `Optional`
///   for what's new, or write a migration. Either way, the version goes up with a new migration,
///   even an empty one, so that older versions refuse the database ([Newer]).
/// - **One SQL.** [Engine] has the few things that SQLite and PostgreSQL do differently. Both let
///   one program write at a time, so that whoever has read up to an entry misses none.
/// - **Nobody keeps the writer for long.** Whatever adds many rows uses [Batches]. Imports take
///   [Turns], and so do exports.
/// - **Old data.** Only migrations know what older tables looked like. They run on the database in
///   one transaction, after a backup, and on old exports, which [Archive] loads into a temporary
///   database first. Judgements stay in the file meanwhile ([JudgementSpans]).
/// - **Mishaps.** [DataFile] notices when the file is deleted or replaced. [Backups] makes copies,
///   and [Upkeep] asks it to every day. [Recovery] replaces a damaged file with what [Salvage] can
///   read of it.
///
/// What a method of this package has accepted survives the end of the process at any moment.
///
/// Refuses a home folder or a database that it can't use, and an import that it doesn't understand,
/// each with one sentence ([onsite.app.store.StoreException]) and nothing changed.
@NullMarked
package onsite.app.store;

import org.jspecify.annotations.NullMarked;
