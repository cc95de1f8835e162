package onsite.app.platform.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.modelclient.ModelTurns;
import onsite.app.platform.web.Form;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.interviewer.TurnDecision;
import onsite.localmodels.models.ModelException;
import onsite.localmodels.models.ModelStore;
import onsite.runner.JudgeEnvironment;

/// Routes for the Setup page: installed toolchains, the sandbox, and models.
public final class SetupPages implements Routes {
    private static final Form EMPTY = new Form(Map.of());

    private final Supplier<JudgeEnvironment> environment;
    private final AppContext app;
    private final Path home;
    private final ModelDownloader hub;
    private final ModelInstaller installer;

    public SetupPages(AppContext app, Supplier<JudgeEnvironment> environment, Path home, ModelDownloader hub) {
        this.app = app;
        this.environment = environment;
        this.home = home;
        this.hub = hub;
        installer = new ModelInstaller(app.models());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/setup", context -> show(context, EMPTY, choice("")));
        routes.post("/setup/models", this::download, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/models/progress", context -> back(context, "models"), RouteAccess.OWN_COMPUTER);
        routes.get("/setup/models/offer", this::offer, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/models/offer", this::answerOffer, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/models/folder", this::copy, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/language-model", this::choose, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/language-model/test", this::test, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/language-model/notes", this::examine, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/language-model/off", this::turnOff, RouteAccess.OWN_COMPUTER);
    }

    private void show(Context context, Form folder, LanguageModelForm choice) {
        var view = new SetupView(
                environment.get(),
                app.catalog().problems().size(),
                app.catalog().diagnostics(),
                home);
        var backups = BackupsView.of(app.store().backups(), app.now().atZone(app.zone()));
        var page = new SetupView.Page(view, installer.view(hub), folder, choice, backups);
        app.show(
                context,
                RequestIdentity.of(context).inGroup() ? "platform/setup/group" : "platform/setup/setup",
                "Setup",
                Section.SETUP,
                page);
    }

    private static void back(Context context, String part) {
        context.redirect("/setup#" + part, HttpStatus.SEE_OTHER);
    }

    private void download(Context context) {
        installer.start(hub);
        back(context, "models");
    }

    /// The download as one line, for an interview room.
    private void offer(Context context) {
        app.templates().render(context, "platform/setup/offer", Map.of("view", installer.view(hub)));
    }

    private void answerOffer(Context context) {
        if (context.formParam("download") != null) {
            installer.start(hub);
        }
        offer(context);
    }

    /// Copying takes a second, so it needs no progress bar.
    private void copy(Context context) {
        var form = new Form(FormParams.typed(context, List.of("folder"), 1_000));
        form.require("folder", "Enter the folder that contains the models.");
        try {
            if (form.has("folder")) {
                ModelStore.Source folder = ModelStore.from(Path.of(form.value("folder")));
                installer.copy(folder);
            }
        } catch (InvalidPathException e) {
            form.complain("folder", "That isn't the name of a folder.");
        } catch (ModelException e) {
            form.complain("folder", String.valueOf(e.getMessage()));
        }
        show(context, form, choice(""));
    }

    private Optional<LlmEndpoint> server() {
        return app.ownModel().get().map(LanguageModelClient::server);
    }

    private LanguageModelForm choice(String tested) {
        return LanguageModelForm.of(server(), tested);
    }

    private void choose(Context context) {
        LanguageModelForm sent = LanguageModelForm.read(context, server());
        if (sent.server().isPresent()) {
            app.ownModel().use(sent.server().get());
            back(context, "language-model");
        } else {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, EMPTY, new LanguageModelForm(server(), sent.form(), ""));
        }
    }

    private void test(Context context) {
        show(context, EMPTY, choice(app.ownModel().get().map(SetupPages::test).orElse("")));
    }

    private static String test(LanguageModelClient model) {
        TurnDecision decision = ModelTurns.ask(model, ModelTurns.sample());
        if (decision.turn().isEmpty()) {
            return decision.failure();
        }
        try {
            return model.reader().handlesLongRequest()
                    ? "It works: " + decision.model() + " replied as an interviewer, and as a reader."
                    : "It works as an interviewer. As a reader, it skipped questions or made up quotes.";
        } catch (LanguageModelClient.Unavailable e) {
            return "It works as an interviewer, but a reader's longer request failed. " + e.sentence();
        }
    }

    private void examine(Context context) {
        show(context, EMPTY, choice(app.ownModel().get().map(this::examine).orElse("")));
    }

    private String examine(LanguageModelClient model) {
        try {
            return app.ownModel()
                    .examineNoteTaking(model, app.now())
                    .map(failure -> "It didn't pass. " + failure + " Its notes only count once you confirm them.")
                    .orElse("It passed. For the next 30 days, its notes count without a click.");
        } catch (LanguageModelClient.Unavailable e) {
            return e.sentence();
        }
    }

    private void turnOff(Context context) {
        app.ownModel().turnOff();
        back(context, "language-model");
    }
}
