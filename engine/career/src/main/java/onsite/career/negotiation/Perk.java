package onsite.career.negotiation;

import onsite.career.negotiation.NegotiationMove.Kind;

/// A benefit that the candidate can ask for besides pay. Perks don't count toward the gain.
public enum Perk {
    REMOTE("remote work", "Could I work remotely two more days a week?"),
    RELOCATION("relocation", "Could you cover my relocation?"),
    VACATION("extra vacation", "Could you add five days of vacation?"),
    EDUCATION("a learning budget", "Could you add a budget for courses and conferences?");

    private final String words;
    private final String request;

    Perk(String words, String request) {
        this.words = words;
        this.request = request;
    }

    /// As in "We can do …".
    public String words() {
        return words;
    }

    String request() {
        return request;
    }

    Kind kind() {
        return Kind.valueOf(name());
    }

    /// Startups give time more easily than money, and large companies the other way around.
    boolean isGrantedBy(Recruiter recruiter) {
        return switch (recruiter) {
            case FOUNDER -> this == REMOTE || this == VACATION;
            case PATIENT -> this != VACATION;
            case POLICY -> this == RELOCATION || this == EDUCATION;
            case PUSHY -> this == RELOCATION;
        };
    }
}
