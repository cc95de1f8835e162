package onsite.app.admin.setup;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import onsite.app.platform.html.Form;
import onsite.app.platform.modelclient.ConnectionTest;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.modelclient.RecognizerClient;
import onsite.app.platform.modelclient.RecognizerSettings;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// Routes to name a speech recognizer in Setup.
///
/// @param show responds with the whole page
public record RecognizerPages(RecognizerSettings settings, BiConsumer<Context, View> show) implements Routes {

    private static final String ADDRESS = "speech-address";
    private static final String MODEL = "speech-model";
    private static final String KEY = "speech-key";
    private static final int LENGTH_MAX = 2_000;

    /// @param asked the other computer that the candidate has yet to agree to
    public record View(Optional<LlmEndpoint> server, Form form, Optional<LlmEndpoint> asked, ConnectionTest test) {
        public boolean isOpen() {
            return form.hasComplaints() || asked.isPresent() || !test.sentence().isEmpty();
        }
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/setup/recognizer", this::choose, RouteAccess.OWN_COMPUTER);
        routes.post("/setup/recognizer/off", this::turnOff, RouteAccess.OWN_COMPUTER);
    }

    View view() {
        Optional<LlmEndpoint> server = settings.get();
        Map<String, String> values = server.map(
                        it -> Map.of(ADDRESS, it.address().toString(), MODEL, it.model()))
                .orElse(Map.of());
        return new View(server, new Form(values), Optional.empty(), ConnectionTest.NONE);
    }

    /// Nothing is sent to another computer, or saved, until the field `allow` names it.
    private void choose(Context context) {
        var form = new Form(FormParams.typed(context, List.of(ADDRESS, MODEL), LENGTH_MAX));
        Optional<LlmEndpoint> server = read(context, form);
        Optional<LlmEndpoint> before = settings.get();
        if (server.isEmpty()) {
            show.accept(context, new View(before, form, Optional.empty(), ConnectionTest.NONE));
            return;
        }
        URI address = server.get().address();
        boolean isAllowed = server.get().isOnThisMachine()
                || FormParams.field(context, "allow").equals(address.toString())
                || before.filter(old -> old.address().equals(address)).isPresent();
        if (!isAllowed) {
            show.accept(context, new View(before, form, server, ConnectionTest.NONE));
            return;
        }
        ConnectionTest test = new RecognizerClient(server.get()).test();
        if (test.passed()) {
            settings.use(server.get());
        }
        show.accept(context, new View(settings.get(), form, Optional.empty(), test));
    }

    private Optional<LlmEndpoint> read(Context context, Form form) {
        form.require(ADDRESS, "Enter the recognizer's address.");
        Optional<URI> address = form.read(
                ADDRESS,
                RecognizerSettings::address,
                "Start with http:// or https://, and leave out passwords and parameters.");
        String typed = FormParams.field(context, KEY).strip();
        if (typed.length() > LENGTH_MAX || !LlmEndpoint.isKey(typed)) {
            form.complain(KEY, "A key can't contain spaces or non-ASCII characters. Paste it again.");
        }
        String kept = settings.get()
                .filter(old -> address.equals(Optional.of(old.address())))
                .map(LlmEndpoint::key)
                .orElse("");
        if (form.hasComplaints()) {
            return Optional.empty();
        }
        return address.map(it -> new LlmEndpoint(it, form.value(MODEL), typed.isEmpty() ? kept : typed));
    }

    private void turnOff(Context context) {
        settings.turnOff();
        context.redirect("/setup#recognizer", HttpStatus.SEE_OTHER);
    }
}
