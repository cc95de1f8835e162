package onsite.app.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.desk.House;
import onsite.app.models.LanguageModel;
import onsite.app.models.ModelServer;
import onsite.app.web.Access;
import onsite.app.web.Chrome;
import onsite.app.web.Form;
import onsite.app.web.Forms;
import onsite.app.web.Routes;
import onsite.app.web.Visitor;
import onsite.listening.models.ModelException;
import onsite.listening.models.Models;
import onsite.workshop.Environment;

/// Routes for the Setup page: installed toolchains, the sandbox, and models.
public final class SetupPages implements Routes {
    private static final int TOKENS_MAX = 600;
    private static final Form EMPTY = new Form(Map.of());

    private final Supplier<Environment> environment;
    private final House house;
    private final Path home;
    private final Hub hub;
    private final Installation installation;

    public SetupPages(House house, Supplier<Environment> environment, Path home, Hub hub) {
        this.house = house;
        this.environment = environment;
        this.home = home;
        this.hub = hub;
        installation = new Installation(house.models());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/setup", context -> show(context, EMPTY, choice("")));
        routes.post("/setup/models", this::download, Access.OWN_COMPUTER);
        routes.post("/setup/models/progress", context -> back(context, "models"), Access.OWN_COMPUTER);
        routes.post("/setup/models/folder", this::copy, Access.OWN_COMPUTER);
        routes.post("/setup/language-model", this::choose, Access.OWN_COMPUTER);
        routes.post("/setup/language-model/test", this::test, Access.OWN_COMPUTER);
        routes.post("/setup/language-model/off", this::turnOff, Access.OWN_COMPUTER);
    }

    private void show(Context context, Form folder, ModelChoice choice) {
        var view = new SetupView(
                environment.get(),
                house.catalog().problems().size(),
                house.catalog().diagnostics(),
                home);
        var backups = BackupsView.of(house.store().backups(), house.now().atZone(house.zone()));
        var page = new SetupView.Page(view, installation.view(hub), folder, choice, backups);
        house.show(
                context,
                Visitor.of(context).inGroup() ? "setup/group" : "setup/setup",
                "Setup",
                Chrome.Section.SETUP,
                page);
    }

    private static void back(Context context, String part) {
        context.redirect("/setup#" + part, HttpStatus.SEE_OTHER);
    }

    private void download(Context context) {
        installation.start(hub);
        back(context, "models");
    }

    /// Copying takes a second, so it needs no progress bar.
    private void copy(Context context) {
        var form = new Form(Forms.typed(context, List.of("folder"), 1_000));
        form.require("folder", "Enter the folder that contains the models.");
        try {
            if (form.has("folder")) {
                Models.Source folder = Models.from(Path.of(form.value("folder")));
                installation.copy(folder);
            }
        } catch (InvalidPathException e) {
            form.complain("folder", "That isn't the name of a folder.");
        } catch (ModelException e) {
            form.complain("folder", String.valueOf(e.getMessage()));
        }
        show(context, form, choice(""));
    }

    private Optional<ModelServer> server() {
        return house.ownModel().get().map(LanguageModel::server);
    }

    private ModelChoice choice(String tested) {
        return ModelChoice.of(server(), tested);
    }

    private void choose(Context context) {
        ModelChoice sent = ModelChoice.read(context, server());
        if (sent.server().isPresent()) {
            house.ownModel().use(sent.server().get());
            back(context, "language-model");
        } else {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, EMPTY, new ModelChoice(server(), sent.form(), ""));
        }
    }

    private void test(Context context) {
        show(context, EMPTY, choice(house.ownModel().get().map(SetupPages::test).orElse("")));
    }

    private static String test(LanguageModel model) {
        try {
            model.reply(List.of(new LanguageModel.Message("user", "Say hello.")), TOKENS_MAX);
            return "It works: " + model.server().model() + " replied.";
        } catch (LanguageModel.Unavailable e) {
            return e.sentence();
        }
    }

    private void turnOff(Context context) {
        house.ownModel().turnOff();
        back(context, "language-model");
    }
}
