package onsite.app.platform.modelclient;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.app.platform.web.Templates;
import onsite.exercise.interview.Level;
import onsite.interviewer.TurnDecision;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;
import onsite.rubrics.Prober;
import onsite.rubrics.Rubric;
import onsite.rubrics.Turn;
import onsite.rubrics.TurnRequest;

/// Route for a model's follow-up question about any spoken or written answer. It isn't stored.
public record LlmFeedbackRoutes(Function<Context, ModelAccess> models, Templates templates) implements Routes {
    private static final int ANSWER_MAX = 100_000;

    /// @param model empty for a prepared question
    public record Comment(String model, String text) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/comments", this::comment);
    }

    private void comment(Context context) {
        LanguageModelClient model = models.apply(context)
                .interviewer("comments")
                .orElseThrow(
                        () -> Refusals.conflict("No language model", "Choose one in Setup, and give it the exam."));
        String question = FormParams.text(context, "question", ANSWER_MAX);
        Rubric rubric = AnswerType.STORY.rubric();
        var request = new TurnRequest(
                question,
                new LinkedHashMap<>(),
                TurnRequest.topics(rubric, Level.SENIOR),
                "",
                List.of(new Exchange(question, FormParams.text(context, "answer", ANSWER_MAX))));
        TurnDecision decision = ModelTurns.ask(model, request);
        Turn turn = decision.turn().orElseThrow(() -> Refusals.unavailable("No comments", decision.failure()));
        Comment comment = turn.speech()
                .filter(speech -> !speech.words().isEmpty())
                .map(speech -> new Comment(decision.model(), speech.words()))
                .or(() -> new Prober(rubric, Level.SENIOR, 1, true)
                        .next(List.of(), turn.covered(), turn.probe())
                        .map(probe -> new Comment(
                                turn.probe().equals(Optional.of(probe)) ? decision.model() : "", probe.question())))
                .orElse(new Comment("", "I have no more questions."));
        templates.show(context, "platform/modelclient/comments", "Comments", Section.NONE, comment);
    }
}
