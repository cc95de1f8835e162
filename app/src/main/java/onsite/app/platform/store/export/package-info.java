/// Exports one person's data, and imports it.
///
/// [ExportArchive] loads a file into a temporary database, where older data is converted. An import only adds missing
/// entries, so two computers that exchange exports converge. [ImportEntryMerger] reports entries that were edited in
/// the file, or changed on both computers. An import is one transaction, and [ImportLog] can undo it. Imports run one
/// at a time, and so do exports.
@NullMarked
package onsite.app.platform.store.export;

import org.jspecify.annotations.NullMarked;
