/// Caches the parsed content folder on disk, so that startup doesn't have to read thousands of files. Start with
/// [ContentSnapshot].
///
/// If the name, size or modification time of any file has changed, or the snapshot is corrupt, Onsite rereads the
/// folder. `onsite content check` always reads it.
@NullMarked
package onsite.catalog.snapshot;

import org.jspecify.annotations.NullMarked;
