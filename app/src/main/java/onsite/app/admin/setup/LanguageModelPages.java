package onsite.app.admin.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.modelclient.CheckRoutes;
import onsite.app.platform.modelclient.ConnectionTest;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.modelclient.LanguageModels;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.modelclient.ModelListing;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.exercise.KebabCaseEnum;

/// Routes to find, choose and test one person's language model in Setup.
final class LanguageModelPages implements Routes {

    private static final String PATH = "/setup/language-model";
    private static final String PAGE = "/setup#language-model";
    private static final int LENGTH_MAX = 2_000;
    private static final Duration LISTING_PATIENCE = Duration.ofSeconds(20);

    private final LanguageModels models;
    private final HostEnvironment host;
    private final BiConsumer<Context, LanguageModelForm> show;

    /// The server whose models are on the page. No page shows a key, so it waits here until one of them is chosen.
    private volatile Optional<LlmEndpoint> listed = Optional.empty();

    /// @param show responds with the whole page
    LanguageModelPages(LanguageModels models, HostEnvironment host, BiConsumer<Context, LanguageModelForm> show) {
        this.models = models;
        this.host = host;
        this.show = show;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(PATH, this::choose, RouteAccess.OWN_COMPUTER);
        routes.post(PATH + "/local", this::findLocal, RouteAccess.OWN_COMPUTER);
        routes.post(PATH + "/list", this::list, RouteAccess.OWN_COMPUTER);
        routes.post(PATH + "/test", this::test, RouteAccess.OWN_COMPUTER);
        routes.post(PATH + "/allow", this::allow, RouteAccess.OWN_COMPUTER);
        routes.post(PATH + "/off", this::turnOff, RouteAccess.OWN_COMPUTER);
        new CheckRoutes(models, PATH + "/check", PAGE, RouteAccess.OWN_COMPUTER).addTo(routes);
    }

    private Optional<LlmEndpoint> server() {
        return models.settings().get().map(LanguageModelClient::server);
    }

    LanguageModelForm form() {
        Map<String, String> values = server().map(it -> Map.of(
                        "provider",
                        Provider.at(it.address()).id(),
                        "address",
                        it.address().toString()))
                .orElse(Map.of());
        return form(new Form(values), new LanguageModelForm.Step.Start());
    }

    private LanguageModelForm form(Form form, LanguageModelForm.Step step) {
        Optional<LlmEndpoint> server = server();
        return new LanguageModelForm(
                server, server.filter(models::needsYes).isPresent(), server.map(models::check), form, step);
    }

    private void findLocal(Context context) {
        List<LocalServer> found = LocalServer.withModels(LocalServer.usual(host.ownComputer()));
        show.accept(context, form(form().form(), new LanguageModelForm.Step.Searched(found, host.localServerAdvice())));
    }

    private void list(Context context) {
        Form form = typed(context);
        Optional<LlmEndpoint> server = read(context, form);
        LanguageModelForm.Step step = new LanguageModelForm.Step.Start();
        if (server.isPresent()) {
            try {
                step = new LanguageModelForm.Step.Listed(
                        server.get().address(), ModelListing.of(server.get(), LISTING_PATIENCE));
                listed = server;
            } catch (Unavailable e) {
                form.complain("key", e.sentence());
            }
        }
        show.accept(context, form(form, step));
    }

    private void choose(Context context) {
        Form form = typed(context);
        form.require("model", "Enter the name that your server uses for the model.");
        Optional<LlmEndpoint> server = read(context, form);
        if (server.isEmpty()) {
            show.accept(context, form(form, new LanguageModelForm.Step.Start()));
            return;
        }
        models.settings().use(server.get());
        listed = Optional.empty();
        test(context);
    }

    private static Form typed(Context context) {
        var values = new HashMap<>(FormParams.typed(context, List.of("provider", "address", "model"), LENGTH_MAX));
        if (values.getOrDefault("provider", "").isEmpty()) {
            values.put("provider", Provider.OTHER.id());
        }
        return new Form(values);
    }

    /// Without a new key, it keeps the one that's known for this address, and never takes another server's.
    ///
    /// @return empty if the form has errors
    private Optional<LlmEndpoint> read(Context context, Form form) {
        Optional<URI> hosted =
                KebabCaseEnum.of(Provider.class, form.value("provider")).flatMap(Provider::address);
        Optional<URI> address = hosted.or(() -> {
            form.require("address", "Enter your server's address, such as " + LanguageModelForm.exampleAddress() + ".");
            return form.read(
                    "address",
                    LlmEndpoint::address,
                    "Start with http:// or https://, and leave out passwords and parameters.");
        });
        String typed = FormParams.field(context, "key").strip();
        String key = typed.isEmpty() ? knownKey(address) : typed;
        if (key.length() > LENGTH_MAX || !LlmEndpoint.isKey(key)) {
            form.complain("key", "A key can't contain spaces or non-ASCII characters. Paste it again.");
        } else if (key.isEmpty() && hosted.isPresent()) {
            form.complain("key", "Paste a key from your account with this provider.");
        }
        if (form.hasComplaints()) {
            return Optional.empty();
        }
        return address.map(it -> new LlmEndpoint(it, form.value("model"), key));
    }

    private String knownKey(Optional<URI> address) {
        return Stream.concat(listed.stream(), server().stream())
                .filter(known -> address.equals(Optional.of(known.address())))
                .map(LlmEndpoint::key)
                .findFirst()
                .orElse("");
    }

    private void test(Context context) {
        ConnectionTest result = models.test();
        if (result.passed()) {
            models.checkIfNew();
        }
        show.accept(context, form(form().form(), new LanguageModelForm.Step.Tested(result)));
    }

    private void allow(Context context) {
        models.allow(FormParams.text(context, "server", LENGTH_MAX));
        models.checkIfNew();
        context.redirect(PAGE, HttpStatus.SEE_OTHER);
    }

    private void turnOff(Context context) {
        models.turnOff();
        listed = Optional.empty();
        context.redirect(PAGE, HttpStatus.SEE_OTHER);
    }
}
