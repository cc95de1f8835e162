package onsite.app.career.negotiation;

import java.util.Locale;
import java.util.stream.Stream;
import onsite.app.platform.answers.VoteGuessView;
import onsite.career.negotiation.Negotiation;
import onsite.career.negotiation.NegotiationState;
import onsite.exercise.KebabCaseEnum;

/// How much of the possible raise the candidate thinks they got. It changes no result.
enum NegotiatedRaiseGuess implements KebabCaseEnum {
    LITTLE("A little"),
    HALF("About half"),
    MOST("Most of it"),
    ALL("All of it");

    private final String label;

    NegotiatedRaiseGuess(String label) {
        this.label = label;
    }

    /// Candidates who took the first offer or lost it already know the answer.
    static boolean isWorthAsking(Negotiation practice) {
        return practice.state().end() == NegotiationState.End.SIGNED
                && practice.state()
                                .table()
                                .total()
                                .compareTo(practice.setup().opening().total())
                        > 0;
    }

    static VoteGuessView view(String id, Negotiation practice) {
        return new VoteGuessView(
                NegotiationResultView.subject(practice.setup()),
                "How much of the possible raise did you get?",
                "/negotiation/" + id + "/guess",
                Stream.of(values())
                        .map(each -> new VoteGuessView.Choice(each.id(), each.label))
                        .toList());
    }

    String sentence() {
        return "You guessed " + label.toLowerCase(Locale.ROOT) + ".";
    }
}
