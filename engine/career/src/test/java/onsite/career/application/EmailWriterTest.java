package onsite.career.application;

import static onsite.career.application.Applications.board;
import static onsite.career.application.Applications.to;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import onsite.career.application.Appointment.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EmailWriterTest {
    private static final String ROLE = "Backend Engineer";

    private static String write(EmailType letter, Applications about, Applications... others) {
        TrackedApplication tracked = about.tracked();
        ApplicationBoard all = new ApplicationBoard(
                Stream.concat(Stream.of(tracked), Stream.of(others).map(Applications::tracked))
                        .toList(),
                Applications.TODAY);
        return new EmailWriter(all, "Ada").write(letter, tracked).text();
    }

    private static Applications google() {
        return to("Google", 40)
                .knowing(ROLE, "Maya Chen", "your move to event sourcing")
                .at(ApplicationStage.ONSITE, 9)
                .next(Kind.INTERVIEW, -1, 8);
    }

    private static Applications amazon() {
        return to("Amazon", 30)
                .knowing("SDE II", "Sam", "")
                .at(ApplicationStage.OFFER, 2)
                .next(Kind.ANSWER, 1, 2);
    }

    @Test
    void aThankYouMentionsTheDayAndTheConversation() {
        assertThat(write(EmailType.THANKS, google())).isEqualTo("""
                        Hi Maya,

                        Thank you for taking the time to talk with me yesterday. I enjoyed our conversation about your move to event sourcing, and I'm even more excited about the Backend Engineer role now.

                        If you need anything else from me, just let me know.

                        Best,
                        Ada\
                        """);
    }

    @Test
    void moreTimeIsAskedForWithBothDates() {
        Applications other = to("Google", 20).at(ApplicationStage.ONSITE, 9).next(Kind.DECISION, 2, 1);

        assertThat(write(EmailType.MORE_TIME, amazon(), other))
                .contains(
                        "Another company will let me know on Thursday",
                        "by Wednesday, February 10, instead of Wednesday, February 3?")
                .doesNotContain("Google");
    }

    @Test
    void anotherDeadlineIsMentionedWithoutItsCompany() {
        assertThat(write(EmailType.DEADLINE, google(), amazon()))
                .contains("my answer by Wednesday, February 3.", "let me know by then?")
                .doesNotContain("Amazon");
        assertThat(write(EmailType.DEADLINE, google())).contains("my answer by [date].");
    }

    @Test
    void aCheckInFitsTheStage() {
        assertThat(write(EmailType.STATUS, to("Stripe", 8)))
                .contains("I applied to Stripe on January 25, and I'm still very interested.");
        assertThat(write(EmailType.STATUS, to("Stripe", 8).at(ApplicationStage.SCREEN, 7)))
                .contains("I'm looking forward to the phone screen.");
        assertThat(write(EmailType.STATUS, google())).contains("Thank you again for the onsite yesterday.");
    }

    @Test
    void aCheckInKnowsWhenTheNextInterviewIs() {
        assertThat(write(EmailType.STATUS, google().next(Kind.INTERVIEW, 4, 0)))
                .contains("the onsite on Saturday. Could you tell me who I'll be meeting")
                .doesNotContain("when it will be");
        assertThat(write(EmailType.STATUS, to("Stripe", 8).next(Kind.INTERVIEW, -1, 2)))
                .contains("Thank you again for the interview yesterday.");
    }

    @Test
    void anotherTryMentionsWhenTheCandidateAppliedAndNotWhenTheyWereRejected() {
        assertThat(write(EmailType.REAPPLY, to("Meta", 60).ended(ApplicationOutcome.REJECTED, 9)))
                .contains("I applied for a role at Meta in December 2026.");
    }

    @Test
    void whoSignedElsewhereSaysSo() {
        Applications signed = to("Fernhill", 30).at(ApplicationStage.SIGNED, 0);

        assertThat(write(EmailType.DECLINE, amazon(), signed))
                .contains("Thank you for the offer", "I've accepted an offer from another company");
        assertThat(write(EmailType.DECLINE, google(), signed)).contains("withdraw my application");
        assertThat(write(EmailType.ACCEPT, amazon())).contains("joining Amazon as an SDE II.");
    }

    /// [EmailType#REAPPLY] also needs something that only the candidate knows.
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REAPPLY")
    void knownFactsLeaveNoPlaceholder(EmailType letter) {
        Applications about = letter == EmailType.MORE_TIME ? amazon() : google();

        assertThat(write(letter, about, amazon())).doesNotContain("[").hasSizeLessThan(600);
    }

    @ParameterizedTest
    @EnumSource
    void everyEmailWorksWithoutAnyFacts(EmailType letter) {
        ApplicationBoard board = board(to("Meta", 3));

        assertThat(new EmailWriter(board, "")
                        .write(letter, board.all().getFirst())
                        .text())
                .startsWith("Hi [name],\n\n")
                .endsWith("Best,\n[your name]")
                .doesNotContain("  ", " .", " ,", "the  role");
    }

    @Test
    void theGreetingHasTheFirstName() {
        for (String contact : List.of("Dr. Maya Chen", "Chen, Maya")) {
            Applications stripe = Applications.to("Stripe", 8).knowing("", contact, "");
            assertThat(new EmailWriter(Applications.board(stripe), "")
                            .write(EmailType.STATUS, stripe.tracked())
                            .text())
                    .startsWith("Hi Maya,\n");
        }
    }
}
