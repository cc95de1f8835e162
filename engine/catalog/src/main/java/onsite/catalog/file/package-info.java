/// Reads files from an untrusted folder. Rejects symlinks that escape the folder, and large, binary and special files.
/// Ignores hidden files and `README.md`. [TextResource] reads the files that come with Onsite itself, and
/// [Sha256Builder] hashes files and text.
@NullMarked
package onsite.catalog.file;

import org.jspecify.annotations.NullMarked;
