package onsite.app.models;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.app.web.Templates;

/// Route for the LLM's comments on a spoken or written answer. Any page can offer them with `comment.jte`. They aren't
/// stored.
public record Comments(OwnModel own, Templates templates) implements Routes {
    private static final int ANSWER_MAX = 100_000;

    public record Comment(String model, String text) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/comments", this::comment);
    }

    private void comment(Context context) {
        LanguageModel model =
                own.get().orElseThrow(() -> new Refusal(409, "No language model", "Choose one in Setup first."));
        var brief = new Brief(
                Brief.Task.COMMENT,
                "The answer may be a transcript of speech, so ignore its spelling.",
                List.of(
                        Brief.line(false, Forms.text(context, "question", ANSWER_MAX)),
                        Brief.line(true, Forms.text(context, "answer", ANSWER_MAX))));
        try {
            String text = Restraint.kept(model.reply(brief.messages(), Remarks.TOKENS_MAX), brief);
            var comment = new Comment(model.server().model(), text);
            templates.show(context, "models/comments", "Comments", Chrome.Section.NONE, comment);
        } catch (LanguageModel.Unavailable e) {
            throw new Refusal(503, "No comments", e.sentence());
        }
    }
}
