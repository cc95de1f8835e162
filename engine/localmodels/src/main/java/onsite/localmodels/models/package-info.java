/// The two small models that run inside Onsite: their installation, and sentence embeddings.
///
/// [ModelStore] manages the files, and only accepts those with the checksums in `files.txt`. [Embedder] runs the
/// embedding model. Everything loads lazily.
@NullMarked
package onsite.localmodels.models;

import org.jspecify.annotations.NullMarked;
