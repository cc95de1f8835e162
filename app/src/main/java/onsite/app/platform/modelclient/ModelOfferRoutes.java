package onsite.app.platform.modelclient;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Map;
import java.util.function.Function;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Routes;
import onsite.app.platform.web.Templates;

/// The route behind `offer-slot.jte`. It takes the person's answer, if there is one, and responds with the
/// [ModelOffer].
public record ModelOfferRoutes(Function<Context, ModelAccess> models, Templates templates) implements Routes {

    private static final int DIGEST_MAX = 64;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/language-model/offer", this::offer);
    }

    private void offer(Context context) {
        ModelAccess model = models.apply(context);
        String answer = FormParams.field(context, "answer");
        if (!answer.isEmpty()) {
            model.answer(FormParams.optionalText(context, "server", DIGEST_MAX), answer.equals("yes"));
        }
        boolean stays = !FormParams.field(context, "stays").isEmpty();
        templates.render(context, "platform/modelclient/offer", Map.of("offer", model.offer(stays), "stays", stays));
    }
}
