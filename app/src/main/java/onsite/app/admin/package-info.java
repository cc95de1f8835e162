/// Running Onsite, and writing for it: Setup with backups and `doctor`, logs and metrics, the JVM, and the `content`
/// commands.
@NullMarked
package onsite.app.admin;

import org.jspecify.annotations.NullMarked;
