/// Keeps Onsite's own JVM small while it's idle ([IdleGarbageCollector]) and quick to start ([BackgroundAotTraining]).
@NullMarked
package onsite.app.admin.jvm;

import org.jspecify.annotations.NullMarked;
