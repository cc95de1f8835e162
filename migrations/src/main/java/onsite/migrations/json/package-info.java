/// Reads and writes the rows and the JSON of format 234, and of the formats before it.
@NullMarked
package onsite.migrations.json;

import org.jspecify.annotations.NullMarked;
