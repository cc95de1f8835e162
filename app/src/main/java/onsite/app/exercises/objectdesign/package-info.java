/// Object designs: the candidate writes several classes, and the interviewer changes the requirements.
///
/// In: designs from `content/objects`, and the code submitted for each stage. Out: a stage in the editor
/// ([ObjectDesignEditorAdapter]), and the result ([DesignReport]), with the [FailingScenario], a [ClassDiagram], and
/// how much existing logic the stage changed ([CodeChurnFigure]). [DesignMeasure] finds a mock round's facts and
/// ceiling, and [ObjectDesignCliAdapter] adapts a design to the terminal commands.
///
/// `onsite.objectdesign` runs the scenarios, `onsite.objectdesign.review` finds design flaws, and
/// `onsite.objectdesign.churn` counts changed logic.
@NullMarked
package onsite.app.exercises.objectdesign;

import org.jspecify.annotations.NullMarked;
