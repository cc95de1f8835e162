/// Pages and commands for running systems, which candidates load-test and inject faults into.
///
/// In: commands such as `load 1000` or `kill 1` ([SystemController]). Out: a live diagram of the system
/// ([SystemDiagram]), charts, and its source beside the explanation. `onsite.systems.run` starts the servers.
/// [CachePatternPages] has the exercises that run against the distributed cache.
@NullMarked
package onsite.app.exercises.systems;

import org.jspecify.annotations.NullMarked;
