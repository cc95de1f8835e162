/// Terminal output in 80 columns: results on stdout, progress on stderr, and colors only on a TTY. [ExitCode] has the
/// exit codes.
@NullMarked
package onsite.app.platform.terminal;

import org.jspecify.annotations.NullMarked;
