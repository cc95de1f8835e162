/// Lessons and worked designs: Markdown pages whose claims run. `content/lessons/README.md` describes the format.
///
/// In: a [onsite.app.platform.registry.Lesson]. [LessonParser] splits it into [LessonBlock]s, and reports mistakes with
/// their lines. Out: the page ([LessonPages]), and a task for `content check` ([LessonVerifier]).
///
/// The page and the check run a block the same way: [SimulationClaim] with the simulator, and [JudgeClaim] with the
/// exercise's own grader. Runs aren't submissions, and predictions aren't stored. Who is offered which lesson is up to
/// [onsite.app.platform.practice.LessonProgress]. [Predictions] recognizes a right prediction.
@NullMarked
package onsite.app.study.lessons;

import org.jspecify.annotations.NullMarked;
