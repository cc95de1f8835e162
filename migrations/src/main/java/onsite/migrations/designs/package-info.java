/// Converts design interviews. It replays those from before format 228 under their own rules, to store their lines
/// and their scores.
@NullMarked
package onsite.migrations.designs;

import org.jspecify.annotations.NullMarked;
