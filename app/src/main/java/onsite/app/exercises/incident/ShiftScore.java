package onsite.app.exercises.incident;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.coach.mock.Measurement;
import onsite.coach.session.SessionScore;
import onsite.debrief.Fact;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;
import onsite.incident.shift.DebriefPhrases;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.GradedDiagnosis;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvaluation;

/// Turns a finished shift into the grade and the facts of its mock round.
record ShiftScore(ShiftEvaluation evaluation) {

    /// @param early whether the round ended in its first third
    SessionScore inRound(boolean early) {
        Optional<Grade> grade = grade(early);
        List<String> headline = List.of(evaluation.headline() + ".");
        return new SessionScore(
                0,
                grade,
                headline,
                Optional.empty(),
                grade.map(Grade::label).orElse("Not enough to tell"),
                "",
                List.of(),
                Optional.of(Measurement.judged(headline, facts(), grade).measured()));
    }

    /// Empty if the shift was cut short, or the candidate gave up early.
    private Optional<Grade> grade(boolean early) {
        DrillRating rating = evaluation.rating();
        if (!evaluation.counts() || (early && !rating.fine())) {
            return Optional.empty();
        }
        return Optional.of(
                switch (rating.level()) {
                    case AGAIN, HARD -> Grade.NO;
                    case GOOD -> Grade.YES;
                    case EASY -> Grade.STRONG_YES;
                });
    }

    private List<Fact> facts() {
        OnCallShift shift = evaluation.shift();
        List<Fact> facts = new ArrayList<>();
        String outcome = evaluation.counts() ? evaluation.rating().reason() : ShiftDebrief.ending(shift);
        if (!outcome.isEmpty()) {
            facts.add(new Fact("Shift", "", outcome));
        }
        if (shift.paged().isEmpty()) {
            return facts;
        }
        facts.add(new Fact("Customers", "", evaluation.lead()));
        ShiftDebrief.figures(evaluation)
                .forEach(figure -> facts.add(new Fact("Time " + figure.label(), figure.value(), "")));
        facts.add(new Fact("Actions", String.valueOf(evaluation.actions().size()), actions()));
        long right = evaluation.diagnosis().parts().stream()
                .filter(GradedDiagnosis.Part::right)
                .count();
        facts.add(new Fact(
                "Diagnosis",
                right + " of " + evaluation.diagnosis().parts().size(),
                HumanFormat.oneLine(shift.drill().cause().says())));
        return facts;
    }

    private String actions() {
        return evaluation.actions().stream()
                .map(action ->
                        ("You " + DebriefPhrases.past(action.completed().action()) + ". " + action.note()).strip())
                .collect(Collectors.joining(" "));
    }
}
