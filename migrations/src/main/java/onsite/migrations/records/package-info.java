/// Rewrites single records in the shapes of format 234. It needs no content, and leaves a converted record as it is.
@NullMarked
package onsite.migrations.records;

import org.jspecify.annotations.NullMarked;
