package onsite.app.admin.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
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
    private final LanguageModelPages languageModel;
    private final RecognizerPages recognizer;

    public SetupPages(
            AppContext app, Supplier<JudgeEnvironment> environment, Path home, Map<String, String> variables) {
        this.app = app;
        this.environment = environment;
        this.home = home;
        hub = ModelDownloader.of(variables);
        languageModel = new LanguageModelPages(
                app.languageModels(), new HostEnvironment(variables), (context, form) -> show(context, EMPTY, form));
        recognizer = new RecognizerPages(
                app.languageModels().recognizer(), (context, view) -> show(context, EMPTY, languageModel.form(), view));
        installer = new ModelInstaller(app.models());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/setup", context -> show(context, EMPTY, languageModel.form()));
        routes.post("/setup/models", this::download, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/models/progress", context -> back(context, "models"), RouteAccess.OWN_COMPUTER);
        routes.get("/setup/models/offer", this::offer, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/models/offer", this::answerOffer, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/models/folder", this::copy, RouteAccess.OWN_COMPUTER);
        languageModel.addTo(routes);
        recognizer.addTo(routes);
    }

    private void show(Context context, Form folder, LanguageModelForm choice) {
        show(context, folder, choice, recognizer.view());
    }

    private void show(Context context, Form folder, LanguageModelForm choice, RecognizerPages.View speech) {
        var view = new SetupView(
                environment.get(),
                app.catalog().problems().size(),
                app.catalog().diagnostics(),
                home);
        var backups = BackupsView.of(app.store().backups(), app.now().atZone(app.zone()));
        var page = new SetupView.Page(view, installer.view(hub), folder, choice, speech, backups);
        app.show(
                context,
                RequestIdentity.of(context).inGroup() ? "admin/setup/group" : "admin/setup/setup",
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
        app.templates().render(context, "admin/setup/offer", Map.of("view", installer.view(hub)));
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
        show(context, form, languageModel.form());
    }
}
