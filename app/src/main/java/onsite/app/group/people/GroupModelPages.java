package onsite.app.group.people;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.modelclient.CheckRoutes;
import onsite.app.platform.modelclient.CheckView;
import onsite.app.platform.modelclient.ConnectionTest;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LanguageModels;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.modelclient.TokenUsage;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// The administrators' page about the group's language model. It can't change the address or the key, which stay in the
/// host's file, and it shows counts, never anybody's words.
public record GroupModelPages(AppContext app) implements Routes {

    private static final String PATH = "/language-model";
    private static final int DAYS_SHOWN = 30;

    /// @param file where the host sets the model
    /// @param latestFailure of a member's request, as a sentence; may be empty
    public record View(
            Optional<LlmEndpoint> server,
            Path file,
            ConnectionTest test,
            Optional<CheckView> check,
            String latestFailure,
            Form limit,
            List<Row> rows) {}

    /// @param lately in the last 30 days
    public record Row(String name, TokenUsage today, TokenUsage lately) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> show(context, ConnectionTest.NONE, limit()), RouteAccess.ADMINISTRATOR);
        routes.post(
                PATH + "/test",
                context -> show(context, app.languageModels().test(), limit()),
                RouteAccess.ADMINISTRATOR);
        routes.post(PATH + "/limit", this::setLimit, RouteAccess.ADMINISTRATOR);
        new CheckRoutes(app.languageModels(), PATH + "/check", PATH, RouteAccess.ADMINISTRATOR).addTo(routes);
    }

    private Form limit() {
        return new Form(Map.of("limit", String.valueOf(app.languageModels().dailyLimit())));
    }

    private void setLimit(Context context) {
        var form = new Form(FormParams.typed(context, List.of("limit"), 20));
        String digits = form.value("limit").replaceAll(",(?=\\d{3}\\b)", "");
        if (digits.matches("\\d{1,6}")) {
            app.languageModels().setDailyLimit(Integer.parseInt(digits));
            context.redirect(PATH, HttpStatus.SEE_OTHER);
        } else {
            form.complain("limit", "Enter a whole number below a million, such as 200.");
            show(context.status(HttpStatus.UNPROCESSABLE_CONTENT), ConnectionTest.NONE, form);
        }
    }

    private void show(Context context, ConnectionTest test, Form limit) {
        LanguageModels models = app.languageModels();
        Optional<LlmEndpoint> server = models.settings().get().map(LanguageModelClient::server);
        var view = new View(
                server,
                models.settings().file(),
                test,
                server.map(models::check),
                models.latestFailure(),
                limit,
                rows(models));
        app.show(context, "group/people/language-model", "Language model", Section.SETUP, view);
    }

    private List<Row> rows(LanguageModels models) {
        Map<PersonId, TokenUsage> today = models.store().usageSince(models.today());
        Map<PersonId, TokenUsage> lately =
                models.store().usageSince(models.today().minusDays(DAYS_SHOWN - 1));
        return new MemberStore(app.store())
                .all().stream()
                        .filter(member -> lately.containsKey(member.person()))
                        .map(member -> new Row(
                                member.name(),
                                today.getOrDefault(member.person(), TokenUsage.NONE),
                                lately.getOrDefault(member.person(), TokenUsage.NONE)))
                        .sorted(Comparator.comparingLong(row -> -row.lately().requests()))
                        .toList();
    }
}
