package onsite.career.application;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import onsite.career.typed.InputParser;

/// Drafts emails from an application's details.
///
/// @param sender the candidate's name; may be empty
public record EmailWriter(ApplicationBoard board, String sender) {
    /// Placeholder for an empty sender.
    public static final String NO_SENDER = "[your name]";

    /// The emails that make sense now, the most likely one first.
    public static List<EmailType> fitting(Application now) {
        if (now.stage() == ApplicationStage.SAVED) {
            return List.of();
        }
        return switch (now.outcome()) {
            case REJECTED -> List.of(EmailType.FEEDBACK, EmailType.REAPPLY);
            case DECLINED, WITHDRAWN -> List.of(EmailType.REAPPLY);
            case OPEN ->
                switch (now.stage()) {
                    case APPLIED -> List.of(EmailType.STATUS, EmailType.DECLINE);
                    case SCREEN, ONSITE ->
                        List.of(EmailType.THANKS, EmailType.STATUS, EmailType.DEADLINE, EmailType.DECLINE);
                    case OFFER -> List.of(EmailType.MORE_TIME, EmailType.ACCEPT, EmailType.DECLINE);
                    case SAVED, SIGNED -> List.of();
                };
        };
    }

    /// The action label for an email, such as `Check in` or `Withdraw`.
    public static String title(EmailType letter, Application now) {
        return letter == EmailType.DECLINE && now.stage() != ApplicationStage.OFFER ? "Withdraw" : letter.label();
    }

    public Email write(EmailType letter, TrackedApplication about) {
        Application now = about.now();
        String name = InputParser.firstName(now.contact());
        String greeting = name.isEmpty() ? "[name]" : name;
        String text = "Hi %s,\n\n%s\n\nBest,\n%s"
                .formatted(greeting, text(letter, about), sender.isEmpty() ? NO_SENDER : sender);
        return new Email(now.email(), subject(letter, now), text);
    }

    private static String subject(EmailType letter, Application now) {
        return switch (letter) {
            case THANKS -> "Thank you";
            case STATUS -> "Checking in" + (now.role().isEmpty() ? "" : ": " + now.role());
            case MORE_TIME -> "A question about your deadline";
            case DEADLINE -> "An update on my timeline";
            case FEEDBACK -> "Thank you, and a question";
            case REAPPLY -> "Reconnecting about a role at " + now.company();
            case DECLINE -> now.stage() == ApplicationStage.OFFER ? "Your offer" : "Withdrawing my application";
            case ACCEPT -> "Accepting your offer";
        };
    }

    private String text(EmailType letter, TrackedApplication about) {
        return switch (letter) {
            case THANKS -> thanks(about);
            case STATUS -> status(about);
            case MORE_TIME -> moreTime(about);
            case DEADLINE -> deadline(about);
            case FEEDBACK -> """
                    Thank you for letting me know. I'm disappointed, of course, but I enjoyed talking with you and the team.

                    Is there any feedback you can share? Even a sentence or two would help me prepare better next time.\
                    """;
            case REAPPLY -> reapply(about);
            case DECLINE -> decline(about);
            case ACCEPT ->
                "Thank you again for the offer. I'm happy to accept, and I'm looking forward to joining "
                        + about.company()
                        + (about.now().role().isEmpty()
                                ? ""
                                : " as " + article(about.now().role()))
                        + ".\n\nPlease send over the paperwork when it's ready, and let me know if you"
                        + " need anything else from me.";
        };
    }

    /// Such as `an SRE` or `a Backend Engineer`.
    private static String article(String role) {
        boolean vowel = role.matches("[AEFHILMNORSX][A-Z].*|(?i:[aeio]).*");
        return (vowel ? "an " : "a ") + role;
    }

    private String thanks(TrackedApplication about) {
        Application now = about.now();
        String when = about.lastInterview(board.today())
                .map(date -> " " + DateLabels.in(date, board.today()))
                .orElse("");
        return "Thank you for taking the time to talk with me"
                + when
                + ". I enjoyed our conversation about "
                + (now.topic().isEmpty() ? "[something you discussed]" : now.topic())
                + ", and I'm even more excited about "
                + theRole(now)
                + " now.\n\nIf you need anything else from me, just let me know.";
    }

    /// Such as `the Backend Engineer role` or `joining Stripe`.
    private static String theRole(Application now) {
        return now.role().isEmpty() ? "joining " + now.company() : "the " + now.role() + " role";
    }

    private String status(TrackedApplication about) {
        Application now = about.now();
        Optional<LocalDate> interview = about.lastInterview(board.today());
        String stage = now.stage().interview();
        Optional<LocalDate> planned = now.dates(Appointment.Kind.INTERVIEW)
                .map(Appointment::date)
                .filter(date -> date.isAfter(board.today()))
                .findFirst();
        if (planned.isPresent()) {
            return "I'm looking forward to the %s %s. Could you tell me who I'll be meeting, and what to expect?"
                    .formatted(stage, DateLabels.in(planned.get(), board.today()));
        }
        if (about.isInterviewed(board.today())) {
            String when = interview
                    .map(date -> " " + DateLabels.in(date, board.today()))
                    .orElse("");
            return "Thank you again for the " + stage + when + ". I'm still very interested in " + theRole(now)
                    + ". Do you have any updates, or a sense of when you'll decide?";
        }
        if (now.stage().hasInterviews()) {
            return "I'm looking forward to the "
                    + stage
                    + ". Do you know yet when it will be? I'm flexible, and happy to send you a few times"
                    + " that work for me.";
        }
        return "I applied "
                + (now.role().isEmpty() ? "to " + now.company() : "for " + theRole(now))
                + " "
                + DateLabels.in(about.since(), board.today())
                + ", and I'm still very interested. Do you have any updates, or do you need anything else"
                + " from me?";
    }

    private String moreTime(TrackedApplication offer) {
        Optional<LocalDate> deadline = ApplicationBoard.deadline(offer);
        Optional<TrackedApplication> other = deadline.flatMap(date -> board.worthWaitingFor(offer, date));
        String reason = other.flatMap(ApplicationBoard::lastInterviewOrDecision)
                .map(next -> next.kind() == Appointment.Kind.DECISION
                        ? "Another company will let me know "
                                + DateLabels.in(next.date(), board.today())
                                + ", and I'd like to hear from them before I decide."
                        : "I have a final interview with another company "
                                + DateLabels.in(next.date(), board.today())
                                + ", and I'd like to see that through before I decide.")
                .orElse("This is a big decision, and I'd like to think it through carefully.");
        return "Thank you again for the offer. I'm really excited about it. "
                + reason
                + "\n\nCould I get back to you by "
                + deadline.map(date -> DateLabels.full(ApplicationBoard.laterDeadline(date, other)))
                        .orElse("[date]")
                + deadline.map(date -> ", instead of " + DateLabels.full(date)).orElse("")
                + "? I'd really appreciate it.";
    }

    private String deadline(TrackedApplication about) {
        Optional<LocalDate> date = board.otherOffer(about).flatMap(ApplicationBoard::deadline);
        return "I wanted to let you know that I have an offer from another company, and they need my"
                + " answer by "
                + date.map(DateLabels::full).orElse("[date]")
                + ".\n\nI'm very interested in "
                + theRole(about.now())
                + ", so I'd love to hear from you before I decide. Is there any chance "
                + (about.isInterviewed(board.today()) ? "you could let me know" : "we could finish the interviews")
                + " by then?";
    }

    private String reapply(TrackedApplication about) {
        Application now = about.now();
        boolean talked = now.stage().isAnswered();
        LocalDate when = talked ? about.since() : about.appliedOn();
        return (talked ? "We talked about " : "I applied for ")
                + (now.role().isEmpty() ? "a role at " + now.company() : theRole(now))
                + " in "
                + DateLabels.month(when, board.today())
                + ". Since then, I've [what you've learned or built].\n\nI'd love to try again. Do you"
                + " have an opening that might be a good fit?";
    }

    private String decline(TrackedApplication about) {
        Application now = about.now();
        boolean signed = board.signed().filter(each -> !each.equals(about)).isPresent();
        if (now.stage() != ApplicationStage.OFFER) {
            return "Thank you for considering me"
                    + (now.role().isEmpty() ? "" : " for " + theRole(now))
                    + ". "
                    + (signed
                            ? "I've accepted another offer, so I'd like to withdraw my application."
                            : "I've decided to withdraw my application.")
                    + "\n\nI appreciate your time, and I hope our paths cross again.";
        }
        return "Thank you for the offer, and for the time you and the team spent with me. It wasn't an"
                + " easy decision, but "
                + (signed ? "I've accepted an offer from another company." : "I've decided not to accept it.")
                + "\n\nI enjoyed getting to know all of you, and I hope we can stay in touch.";
    }
}
