package onsite.app.negotiation;

import java.util.Locale;
import java.util.stream.Stream;
import onsite.app.rounds.ResultGuessView;
import onsite.career.negotiation.Negotiation;
import onsite.career.negotiation.State;
import onsite.exercise.Identified;

/// How much of the possible raise the candidate thinks they got. It changes no result.
enum RaiseSelfAssessment implements Identified {
    LITTLE("A little"),
    HALF("About half"),
    MOST("Most of it"),
    ALL("All of it");

    private final String label;

    RaiseSelfAssessment(String label) {
        this.label = label;
    }

    /// Candidates who took the first offer or lost it already know the answer.
    static boolean isWorthAsking(Negotiation practice) {
        return practice.state().end() == State.End.SIGNED
                && practice.state()
                                .table()
                                .total()
                                .compareTo(practice.setup().opening().total())
                        > 0;
    }

    static ResultGuessView view(String id, Negotiation practice) {
        return new ResultGuessView(
                NegotiationResultPresenter.subject(practice.setup()),
                "How much of the possible raise did you get?",
                "/negotiation/" + id + "/guess",
                Stream.of(values())
                        .map(each -> new ResultGuessView.Choice(each.id(), each.label))
                        .toList());
    }

    String sentence() {
        return "You guessed " + label.toLowerCase(Locale.ROOT) + ".";
    }
}
