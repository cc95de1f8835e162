/// Tasks with levels: one class that grows through four levels, against the clock.
///
/// Each level is an ordinary problem (`onsite.catalog.LevelTask`) with the ordinary judge, and a stage of the shared
/// editor. Start with [LevelsType]. [MethodStubs] carries code from one level to the next, and [FailingCalls] shows
/// where it went wrong. `onsite.app.platform.rounds` scores a mock round.
@NullMarked
package onsite.app.exercises.levels;

import org.jspecify.annotations.NullMarked;
