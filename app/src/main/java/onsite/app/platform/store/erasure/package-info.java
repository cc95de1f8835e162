/// The Trash, and physical erasure.
///
/// [ErasableFinder] lists what a person can move to the [Trash]. [ErasureMarkers] describes a thing's rows as an
/// [Erasure], [ErasureLog] deletes them, and [ErasureFinisher] takes them out of the files. The marker keeps them out
/// of
/// later imports, and tells caches to start over. [SpeechEraser] deletes replaced transcripts without a marker.
@NullMarked
package onsite.app.platform.store.erasure;

import org.jspecify.annotations.NullMarked;
