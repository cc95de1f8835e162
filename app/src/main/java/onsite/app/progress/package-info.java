/// The Progress page and `onsite stats`: readiness for each round ([LoopReadiness]), time, recall and mistakes.
@NullMarked
package onsite.app.progress;

import org.jspecify.annotations.NullMarked;
