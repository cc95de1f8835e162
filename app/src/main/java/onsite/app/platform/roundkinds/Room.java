package onsite.app.platform.roundkinds;

/// Where the candidate works during a round.
public sealed interface Room {
    /// On the round's page, which has an editor for a coding problem and a box for an answer. Any other exercise gets
    /// notes and a link to its editor.
    record RoundPage() implements Room {}

    /// On the exercise's own page, which a POST to its URL opens. Until then, the round's page shows this invitation.
    record OwnPage(String heading, String text, String button) implements Room {}
}
