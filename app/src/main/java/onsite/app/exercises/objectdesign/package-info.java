/// Object designs: the candidate writes several classes, and the interviewer changes the requirements.
///
/// In: designs from `content/objects`, and the code submitted for each stage. Out: a stage in the editor
/// ([ObjectDesignEditorAdapter]), and the result ([DesignReport]), with the [FailingScenario], a [ClassDiagram], and
/// how much existing code the stage changed ([CodeChurnMetric]), in the language's [ChurnUnit].
/// [ObjectDesignCliAdapter] adapts a design to the terminal commands.
///
/// `onsite.objectdesign` runs the scenarios, and `onsite.objectdesign.review` finds design flaws.
@NullMarked
package onsite.app.exercises.objectdesign;

import org.jspecify.annotations.NullMarked;
