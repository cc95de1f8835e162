package onsite.career.application;

import static onsite.career.application.Applications.TODAY;
import static onsite.career.application.Applications.board;
import static onsite.career.application.Applications.to;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Optional;
import onsite.career.application.Appointment.Kind;
import org.junit.jupiter.api.Test;

class ApplicationBoardTest {
    /// Such as `Check in with Stripe, 2027-02-02, due`.
    private static String next(Applications... all) {
        return board(all).followUps().stream()
                .findFirst()
                .map(each -> each.title() + ", " + each.on() + (each.due() ? ", due" : ""))
                .orElse("nothing");
    }

    @Test
    void candidatesCheckInAfterAWeekAndOnceMoreAfterTwoWeeks() {
        assertThat(next(to("Stripe", 6))).isEqualTo("Check in with Stripe, 2027-02-03");
        assertThat(next(to("Stripe", 8))).isEqualTo("Check in with Stripe, 2027-02-01, due");
        assertThat(board(to("Stripe", 8)).due().getFirst().why()).isEqualTo("You applied on January 25.");
        assertThat(next(to("Stripe", 8).sent(EmailType.STATUS, 0))).isEqualTo("Check in with Stripe, 2027-02-16");
        assertThat(next(to("Stripe", 22).sent(EmailType.STATUS, 15).sent(EmailType.STATUS, 1)))
                .isEqualTo("nothing");
    }

    @Test
    void applyingIsNotNewsFromTheCompany() {
        assertThat(board(to("Stripe", 8)).followUps().getFirst().why()).isEqualTo("You applied on January 25.");
        assertThat(board(to("Stripe", 20).at(ApplicationStage.SCREEN, 8))
                        .followUps()
                        .getFirst()
                        .why())
                .isEqualTo("You last heard from them on January 25.");
    }

    @Test
    void nobodyIsRemindedOfACompanyThatStaysSilent() {
        assertThat(next(to("Stripe", 31))).isEqualTo("nothing");
        assertThat(to("Stripe", 30).tracked().isSilent(TODAY)).isFalse();
        assertThat(to("Stripe", 31).tracked().isSilent(TODAY)).isTrue();
        assertThat(to("Stripe", 40).next(Kind.DECISION, 1, 3).tracked().isSilent(TODAY))
                .isFalse();
    }

    @Test
    void anInterviewIsFollowedByAThankYouAndThenByACheckIn() {
        Applications screen = to("Coinbase", 20).at(ApplicationStage.SCREEN, 9);

        assertThat(next(screen.next(Kind.INTERVIEW, 0, 8))).isEqualTo("Coinbase phone screen, 2027-02-02");
        assertThat(next(screen.next(Kind.INTERVIEW, -1, 8)))
                .isEqualTo("Send Coinbase a thank-you note, 2027-02-02, due");
        assertThat(next(screen.sent(EmailType.THANKS, 0))).isEqualTo("Check in with Coinbase, 2027-02-08");
    }

    @Test
    void aThankYouKeepsTheDateOfTheDecision() {
        Applications onsite = to("Google", 20)
                .at(ApplicationStage.ONSITE, 9)
                .next(Kind.DECISION, 2, 1)
                .sent(EmailType.THANKS, 0);

        assertThat(next(onsite)).isEqualTo("Google decides, 2027-02-04");
    }

    @Test
    void anInterviewThatWasMovedDidNotTakePlace() {
        Applications moved = to("Coinbase", 20)
                .at(ApplicationStage.SCREEN, 9)
                .next(Kind.INTERVIEW, -3, 8)
                .next(Kind.INTERVIEW, 4, 5);

        assertThat(moved.tracked().lastInterview(TODAY)).isEmpty();
        assertThat(moved.tracked().lastInterview(TODAY.plusDays(5))).contains(TODAY.plusDays(4));
    }

    private static Applications amazon() {
        return to("Amazon", 30).at(ApplicationStage.OFFER, 2).next(Kind.ANSWER, 1, 2);
    }

    @Test
    void anOfferThatExpiresBeforeAnotherCompanyDecidesNeedsMoreTime() {
        Applications google = to("Google", 20).at(ApplicationStage.ONSITE, 9).next(Kind.DECISION, 2, 1);

        FollowUp first = board(google, amazon()).followUps().getFirst();

        assertThat(first.title()).isEqualTo("Ask Amazon for more time");
        assertThat(first.why()).isEqualTo("They want an answer tomorrow. Google decides on Thursday.");
        assertThat(next(google, amazon().sent(EmailType.MORE_TIME, 0)))
                .isEqualTo("Give Amazon your answer, 2027-02-03, due");
        assertThat(next(amazon())).isEqualTo("Give Amazon your answer, 2027-02-03, due");
    }

    @Test
    void aNewDeadlineIsAWeekLaterAfterTheNewsAndOnAWorkday() {
        LocalDate wednesday = LocalDate.of(2027, 2, 3);
        TrackedApplication soon = to("Google", 9)
                .at(ApplicationStage.ONSITE, 9)
                .next(Kind.DECISION, 2, 1)
                .tracked();
        TrackedApplication later = to("Google", 9)
                .at(ApplicationStage.ONSITE, 9)
                .next(Kind.INTERVIEW, 4, 1)
                .tracked();

        assertThat(ApplicationBoard.laterDeadline(wednesday, Optional.of(soon))).isEqualTo(LocalDate.of(2027, 2, 10));
        assertThat(ApplicationBoard.laterDeadline(wednesday, Optional.of(later)))
                .isEqualTo(LocalDate.of(2027, 2, 15)); // a week after Saturday is a Saturday
    }

    @Test
    void whoSignedTellsTheOthers() {
        Applications signed = to("Fernhill", 30).at(ApplicationStage.SIGNED, 0);

        assertThat(board(signed, amazon(), to("Uber", 9).at(ApplicationStage.SCREEN, 8), to("Meta", 9))
                        .due())
                .extracting(FollowUp::title)
                .containsExactly("Decline Amazon's offer", "Withdraw from Uber");
        assertThat(board(signed, to("Uber", 9).at(ApplicationStage.SCREEN, 8)).due())
                .extracting(FollowUp::brief)
                .containsExactly("Withdraw");
        assertThat(next(signed, amazon().sent(EmailType.DECLINE, 0))).isEqualTo("nothing");
    }

    @Test
    void aRejectionIsFollowedByAQuestionAndHalfAYearLaterByAnotherTry() {
        Applications rejected = to("Datadog", 20).at(ApplicationStage.ONSITE, 9).ended(ApplicationOutcome.REJECTED, 0);

        assertThat(next(rejected)).isEqualTo("Ask Datadog for feedback, 2027-02-02, due");
        assertThat(next(rejected.sent(EmailType.FEEDBACK, 0))).isEqualTo("Apply to Datadog again, 2027-08-02");
        assertThat(next(to("Meta", 9).ended(ApplicationOutcome.REJECTED, 0))).isEqualTo("nothing");
    }

    @Test
    void anAcceptedOfferHasToBeSigned() {
        assertThat(next(to("Amazon", 30).at(ApplicationStage.OFFER, 2)))
                .isEqualTo("Add Amazon's deadline, 2027-01-31, due");
        assertThat(next(amazon().sent(EmailType.ACCEPT, 1))).isEqualTo("Sign with Amazon, 2027-02-02, due");
    }

    @Test
    void anInterviewTomorrowComesBeforeOverdueEmails() {
        Applications meta = to("Meta", 20).at(ApplicationStage.SCREEN, 9).also(Kind.INTERVIEW, 1);

        assertThat(board(to("Stripe", 9), to("Uber", 20).at(ApplicationStage.ONSITE, 9), meta)
                        .followUps())
                .extracting(FollowUp::title)
                .containsExactly("Meta phone screen", "Check in with Uber", "Check in with Stripe");
    }

    @Test
    void everyInterviewCountsAndOneNoteThanksForThoseThatAreOver() {
        Applications meta = to("Meta", 20)
                .at(ApplicationStage.ONSITE, 12)
                .also(Kind.INTERVIEW, 5)
                .also(Kind.INTERVIEW, -9)
                .also(Kind.INTERVIEW, -2)
                .also(Kind.INTERVIEW, -1)
                .also(Kind.INTERVIEW, 0);

        assertThat(board(meta).followUps())
                .extracting(each -> each.brief() + " " + each.on().getDayOfMonth())
                .containsExactly("Interview 2", "Send a thank-you note 2", "Interview 7");
        assertThat(board(meta.sent(EmailType.THANKS, 0)).followUps()).hasSize(2).allMatch(FollowUp::isFixed);
    }

    @Test
    void anInterviewAheadSurvivesAMoveToItsStage() {
        Application now = to("Meta", 20)
                .at(ApplicationStage.SCREEN, 9)
                .also(Kind.INTERVIEW, -1)
                .also(Kind.INTERVIEW, 6)
                .tracked()
                .now();

        assertThat(now.movedTo(ApplicationStage.ONSITE, Applications.TODAY).dates())
                .containsExactly(now.dates().getLast());
    }

    @Test
    void theEarliestNewsWithinThreeWeeksOfADeadlineCountsOnAnyDay() {
        Applications offer = to("Acme", 30).at(ApplicationStage.OFFER, 1).next(Kind.ANSWER, 3, 1);
        ApplicationBoard board = board(
                offer,
                to("Too late", 30).at(ApplicationStage.ONSITE, 1).next(Kind.INTERVIEW, 24, 1),
                to("Second", 30).at(ApplicationStage.ONSITE, 1).next(Kind.DECISION, 23, 1),
                to("First", 30).at(ApplicationStage.ONSITE, 1).next(Kind.INTERVIEW, 3, 1),
                to("In time", 30).at(ApplicationStage.ONSITE, 1).next(Kind.INTERVIEW, 2, 1));
        LocalDate deadline = TODAY.plusDays(3);
        TrackedApplication acme = offer.tracked();

        assertThat(board.worthWaitingFor(acme, deadline).map(TrackedApplication::company))
                .contains("First");
        assertThat(board.on(TODAY.plusDays(4)).worthWaitingFor(acme, deadline).map(TrackedApplication::company))
                .contains("Second");
        assertThat(board.on(TODAY.plusDays(24)).worthWaitingFor(acme, deadline)).isEmpty();
    }
}
