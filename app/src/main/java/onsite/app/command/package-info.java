/// What a command gets from its environment: the content, the data folder, the judge, source files,
/// and a terminal. Also turns exceptions into one sentence and an exit code.
///
/// [ServerClient] hands a command to the [RunningServer].
@NullMarked
package onsite.app.command;

import org.jspecify.annotations.NullMarked;
