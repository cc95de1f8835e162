package onsite.app.platform.text;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.Optional;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.MeasuredComplexity.Point;
import onsite.exercise.Judgement.MeasuredMemory;

/// The JSON form of a judgement's measured complexity.
///
/// @param stated only if the candidate stated a complexity, like `statement` and `others`
/// @param memory null if it wasn't measured
/// @param timesReference only if the submission was slow but accepted for its complexity
record ComplexityJson(
        ComplexityClass expected,
        Optional<ComplexityClass> measured,
        double exponent,
        List<Point> points,
        @JsonInclude(Include.NON_ABSENT) Optional<ComplexityClass> stated,
        @JsonInclude(Include.NON_ABSENT) Optional<ComplexityClaim.Outcome> statement,
        @JsonInclude(Include.NON_ABSENT) Optional<List<ComplexityClass>> others,
        Optional<MeasuredMemory> memory,
        @JsonInclude(Include.NON_ABSENT) Optional<Double> timesReference) {

    static ComplexityJson of(MeasuredComplexity complexity) {
        Optional<ComplexityClaim> statement = complexity.statement();
        return new ComplexityJson(
                complexity.expected(),
                complexity.measured(),
                complexity.exponent(),
                complexity.points(),
                statement.map(ComplexityClaim::stated),
                statement.map(ComplexityClaim::outcome),
                statement.map(ComplexityClaim::others),
                complexity.memory(),
                complexity.timesReference());
    }

    MeasuredComplexity complexity() {
        return new MeasuredComplexity(
                expected,
                measured,
                exponent,
                points,
                stated.map(growth -> new ComplexityClaim(growth, statement.orElseThrow(), others.orElseThrow())),
                memory,
                timesReference);
    }
}
