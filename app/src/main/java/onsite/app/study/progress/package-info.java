/// The Progress page and `onsite stats`: readiness for each round ([InterviewLoopReadiness]), time, recall and
/// mistakes.
@NullMarked
package onsite.app.study.progress;

import org.jspecify.annotations.NullMarked;
