package onsite.app.platform.rounds;

import java.util.List;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.interviewer.Line;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.Transcript;

/// A line of a [Conversation], ready to show.
///
/// @param seq the sequence number of the event that holds it, or that it follows
/// @param id its HTML element id
public record ConversationLine(int seq, String id, Line line, Html text) {
    public static ConversationLine of(SaidLine said) {
        Line line = said.line();
        if (line.byCandidate() && line.words().isEmpty()) {
            return new ConversationLine(said.after(), said.id(), line, Html.escaped("(out loud)"));
        }
        Html text = said.markdown() && !line.byModel() ? Markdown.render(line.words()) : Html.escaped(line.words());
        return new ConversationLine(said.after(), said.id(), line, text);
    }

    /// The facts are Markdown, and a model's words stay plain text.
    public static ConversationLine reply(int seq, Reply reply) {
        SaidLine said = SaidLine.scripted(seq, "reply-" + seq, reply);
        if (!said.line().byModel()) {
            return of(said);
        }
        String facts = Markdown.render(reply.answer()).text();
        return new ConversationLine(
                seq,
                said.id(),
                said.line(),
                new Html(facts + "<p>" + Html.escaped(reply.words()).text() + "</p>"));
    }

    public ConversationLine asAside() {
        return new ConversationLine(seq, id, line.asAside(), text);
    }

    public String speaker() {
        return line.label();
    }

    /// Whether the candidate said it.
    public boolean mine() {
        return line.byCandidate();
    }

    public boolean byModel() {
        return line.byModel();
    }

    public static Transcript transcript(List<ConversationLine> lines) {
        return new Transcript(lines.stream().map(ConversationLine::line).toList());
    }
}
