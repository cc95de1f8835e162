package onsite.app.offers;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.store.Entries;
import onsite.app.store.Entry;
import onsite.app.store.Kind;
import onsite.app.store.Kind.Fields;
import onsite.app.store.SubmissionId;
import onsite.app.web.Chrome;
import onsite.app.web.Form;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;

/// Routes to compare, add, edit and delete the candidate's offers.
public final class OfferPages implements Routes {
    private final House house;

    public OfferPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/offers", this::compare);
        routes.post("/offers", context -> save(house.visit(context), context, id()));
        routes.get("/offers/new", this::add);
        routes.post("/offers/examples", this::addExamples);
        routes.post("/offers/weights", this::weigh);
        routes.post("/offers/rates", this::saveRates);
        routes.get("/offers/{id}", this::edit);
        routes.post("/offers/{id}", this::saveAgain);
        routes.get("/offers/{id}/file", this::download);
        routes.post("/offers/{id}/copy", this::copy);
        routes.post("/offers/{id}/remove", this::remove);
        routes.post("/offers/{id}/restore", this::restore);
    }

    private void compare(Context context) {
        Visit visit = house.visit(context);
        var page = new ComparisonPage(visit.journal());
        compare(visit, context, page, page.rateForm());
    }

    private void compare(Visit visit, Context context, ComparisonPage page, Optional<RateForm> rates) {
        OffersView view = page.view(context, rates, removed(visit, context));
        house.show(context, "offers/offers", "Offers", Chrome.Section.JOBS, view);
    }

    private void saveRates(Context context) {
        Visit visit = house.visit(context);
        var page = new ComparisonPage(visit.journal());
        Optional<RateForm> rates = page.rateForm().map(form -> form.sent(context));
        LocalDate today = LocalDate.ofInstant(house.now(), house.zone());
        Optional<Map<String, String>> wishes = rates.flatMap(form -> form.read(today));
        if (rates.isPresent() && wishes.isEmpty()) {
            context.status(Wishes.status(rates.get().form()));
            compare(visit, context, page, rates);
            return;
        }
        wishes.ifPresent(fields -> Wishes.put(visit.journal(), fields, house.now()));
        context.redirect("/offers", HttpStatus.SEE_OTHER);
    }

    private Optional<OffersView.Removed> removed(Visit visit, Context context) {
        return Optional.ofNullable(context.queryParam("removed"))
                .flatMap(offers(visit)::find)
                .filter(Entry::removed)
                .map(entry -> new OffersView.Removed(
                        entry.id(), new OfferForm(entry.body().fields()).value("company")));
    }

    /// Other pages may prefill the company.
    private void add(Context context) {
        Visit visit = house.visit(context);
        String company = context.queryParam("company");
        Map<String, String> fields = company == null ? Map.of() : Map.of("company", company);
        form(visit, context, "", new OfferForm(fields), false, false);
    }

    private void edit(Context context) {
        Visit visit = house.visit(context);
        Entry<Fields> entry = entry(visit, context);
        form(visit, context, entry.id(), new OfferForm(entry.body().fields()), true, false);
    }

    /// @param complains whether to show validation errors
    /// @param outdated whether another version was saved in the meantime
    private void form(Visit visit, Context context, String id, OfferForm form, boolean complains, boolean outdated) {
        String company = form.value("company");
        String title = id.isEmpty() ? "Add an offer" : company.isEmpty() ? "Edit offer" : company;
        house.show(
                context,
                "offers/offer",
                title,
                Chrome.Section.JOBS,
                new OfferView(
                        id,
                        title,
                        complains ? form : new Form(form.values()),
                        form.hasOptions(),
                        offers(visit)
                                .find(id)
                                .flatMap(entry -> new OfferForm(entry.body().fields()).saved())
                                .map(offer -> OfferColumns.alone(id, offer)),
                        Forms.seen(offers(visit).find(id).map(Entry::at)),
                        outdated));
    }

    private void saveAgain(Context context) {
        Visit visit = house.visit(context);
        save(visit, context, entry(visit, context).id());
    }

    private void save(Visit visit, Context context, String id) {
        Map<String, String> fields = Forms.typed(context, OfferForm.FIELDS, OfferForm.CHARACTERS_MAX);
        var form = new OfferForm(fields);
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            form(visit, context, offers(visit).find(id).isPresent() ? id : "", form, true, false);
            return;
        }
        Optional<Entry<Fields>> before =
                offers(visit).find(id).filter(entry -> !entry.body().fields().equals(fields));
        if (before.filter(entry -> Forms.isOutdated(context, entry.at())).isPresent()) {
            context.status(HttpStatus.CONFLICT);
            form(visit, context, id, form, false, true);
            return;
        }
        add(visit, id, fields);
        context.redirect("/offers", HttpStatus.SEE_OTHER);
    }

    private void download(Context context) {
        Visit visit = house.visit(context);
        Entry<Fields> entry = entry(visit, context);
        context.header("Content-Disposition", "attachment; filename=\"offer.yaml\"")
                .contentType("application/yaml; charset=utf-8")
                .result(new OfferForm(entry.body().fields()).yaml());
    }

    private void copy(Context context) {
        Visit visit = house.visit(context);
        String id = id();
        add(visit, id, entry(visit, context).body().fields());
        context.redirect("/offers/" + id, HttpStatus.SEE_OTHER);
    }

    private void remove(Context context) {
        Visit visit = house.visit(context);
        String id = entry(visit, context).id();
        offers(visit).remove(id, house.now());
        context.redirect("/offers?removed=" + id, HttpStatus.SEE_OTHER);
    }

    private void restore(Context context) {
        Visit visit = house.visit(context);
        offers(visit).restore(entry(visit, context).id(), house.now());
        context.redirect("/offers", HttpStatus.SEE_OTHER);
    }

    private void addExamples(Context context) {
        Visit visit = house.visit(context);
        ExampleOffers.ALL.forEach(fields -> add(visit, id(), fields));
        context.redirect("/offers", HttpStatus.SEE_OTHER);
    }

    private void weigh(Context context) {
        Visit visit = house.visit(context);
        Map<String, String> wishes = new HashMap<>(Wishes.of(visit.journal()));
        for (String name : context.formParamMap().keySet()) {
            String value = Forms.field(context, name);
            if (name.matches("(weight|rate)-[a-z]+(-[0-9a-z]{16,40})?")
                    && value.matches("[0-5]")
                    // An unchanged field must not overwrite what another tab saved.
                    && !value.equals(context.formParam(name + "-was"))) {
                wishes.put(name, value);
            }
        }
        Wishes.put(visit.journal(), wishes, house.now());
        context.redirect("/offers#fit", HttpStatus.SEE_OTHER);
    }

    private void add(Visit visit, String id, Map<String, String> fields) {
        offers(visit).put(id, new Fields(fields), house.now());
    }

    private String id() {
        return SubmissionId.next(house.now(), house.random()).text();
    }

    private Entry<Fields> entry(Visit visit, Context context) {
        return offers(visit)
                .find(context.pathParam("id"))
                .orElseThrow(() -> new Refusal(404, "No such offer", "This offer doesn't exist."));
    }

    private static Entries<Fields> offers(Visit visit) {
        return visit.journal().entries(Kind.OFFER);
    }
}
