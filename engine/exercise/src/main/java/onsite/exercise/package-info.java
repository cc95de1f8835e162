/// The domain model: what a candidate practices ([ExerciseInfo], such as a [Problem]), what they submit ([Submission]),
/// and the grader's result ([Judgement], with a [Verdict]).
///
/// Records, enums and sealed interfaces only. No dependencies, file access or clock.
@NullMarked
package onsite.exercise;

import org.jspecify.annotations.NullMarked;
