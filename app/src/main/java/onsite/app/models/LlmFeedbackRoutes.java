package onsite.app.models;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import onsite.app.web.FormParams;
import onsite.app.web.HttpErrors;
import onsite.app.web.PageLayout.Section;
import onsite.app.web.Routes;
import onsite.app.web.Templates;

/// Route for the LLM's comments on a spoken or written answer. Any page can offer them with `comment.jte`. They aren't
/// stored.
public record LlmFeedbackRoutes(LanguageModelSettings own, Templates templates) implements Routes {
    private static final int ANSWER_MAX = 100_000;

    public record Comment(String model, String text) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/comments", this::comment);
    }

    private void comment(Context context) {
        LanguageModelClient model =
                own.get().orElseThrow(() -> HttpErrors.conflict("No language model", "Choose one in Setup first."));
        var prompt = new InterviewerPrompt(
                InterviewerPrompt.Task.COMMENT,
                "The answer may be a transcript of speech, so ignore its spelling.",
                List.of(
                        InterviewerPrompt.line(false, FormParams.text(context, "question", ANSWER_MAX)),
                        InterviewerPrompt.line(true, FormParams.text(context, "answer", ANSWER_MAX))));
        try {
            String text = LlmReplyFilter.filter(model.reply(prompt.messages()), prompt);
            var comment = new Comment(model.server().model(), text);
            templates.show(context, "models/comments", "Comments", Section.NONE, comment);
        } catch (LanguageModelClient.Unavailable e) {
            throw HttpErrors.unavailable("No comments", e.sentence());
        }
    }
}
