/// Object designs: the candidate writes several classes, and the interviewer changes the requirements.
///
/// In: designs from `content/objects`, and the code submitted for each stage. Out: a stage in the editor
/// ([ObjectDesignTask]), the failing scenario ([StageReport], [FailingScenario]), a [ClassDiagram], and how much
/// existing code the stage changed ([ReworkMetric]). A [DesignStageRef] is one stage in one language, and
/// [ObjectDesignTerminalView] adapts a design to the terminal.
///
/// `onsite.objects` runs the scenarios, and `onsite.objects.review` finds design flaws.
@NullMarked
package onsite.app.objectdesign;

import org.jspecify.annotations.NullMarked;
