package onsite.app.negotiation;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.text.Redraft;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Routes;
import onsite.career.negotiation.CounterOffer;

/// The counteroffer letter. Nothing is stored: links carry the numbers, and the form carries the
/// candidate's edits.
public final class LetterPages implements Routes {
    private final House house;

    public LetterPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/counter-offer", this::show);
        routes.post("/counter-offer", this::show);
    }

    private void show(Context context) {
        TypedOffer form = TypedOffer.sent(context, LetterForm.FIELDS);
        boolean writes = context.queryParam("write") != null || context.formParam("write") != null;
        Optional<CounterOffer> offer = writes ? new LetterForm(form).read() : Optional.empty();
        String before = text(context, "draft");
        String edited = text(context, "text");
        String draft = offer.map(each -> each.text().strip()).orElse(before);
        Optional<String> merged = edited.isEmpty() ? Optional.of(draft) : Redraft.merge(before, edited, draft);
        var view = new LetterView(
                form,
                merged.orElse(edited),
                draft,
                merged.isEmpty(),
                offer.map(CounterOffer::warnings).orElse(List.of()));
        house.show(context, "negotiation/letter", "Counteroffer", Chrome.Section.JOBS, view);
    }

    private static String text(Context context, String field) {
        return Forms.field(context, field).replace("\r\n", "\n");
    }
}
