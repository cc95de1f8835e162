/// Measures a finished interview for its grader. Awards no points, and judges none of the candidate's words.
///
/// [FinalMeasurement] runs the simulations. [DesignMeasurement] turns them into facts and a ceiling: [SimulatedDesign]
/// reports on the design, [CandidateNumbers] on estimates and predictions, and [DesignTask] describes the question.
@NullMarked
package onsite.systemdesign.grading;

import org.jspecify.annotations.NullMarked;
