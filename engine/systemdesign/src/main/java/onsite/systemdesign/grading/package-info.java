/// Scores a finished interview. Points come from measurements, and words go to a reader.
///
/// [FinalMeasurement] runs the simulations. [DesignGrader] decides whether the design works, and [MeasurementScorer]
/// awards
/// the points of the [DesignScorecard]. [DesignAnswers] collects the words for a reader, who also checks the
/// [ModelClaims].
@NullMarked
package onsite.systemdesign.grading;

import org.jspecify.annotations.NullMarked;
