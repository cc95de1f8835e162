package onsite.app.career.offers;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind.Fields;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;

/// Routes to compare, add, edit and delete the candidate's offers.
public record OfferPages(AppContext app) implements Routes {

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/offers", app.withUser(this::compare));
        routes.post("/offers", RepeatedForms.once(context -> save(app.user(context), context, id())));
        routes.get("/offers/new", app.withUser(this::add));
        routes.post("/offers/examples", app.withUser(this::addExamples));
        routes.post("/offers/weights", app.withUser(this::weigh));
        routes.post("/offers/rates", app.withUser(this::saveRates));
        routes.get("/offers/{id}", app.withUser(this::edit));
        routes.post("/offers/{id}", app.withUser(this::saveAgain));
        routes.get("/offers/{id}/file", app.withUser(this::download));
        routes.post("/offers/{id}/renews", app.withUser(this::saveRenewal));
        routes.post("/offers/{id}/copy", RepeatedForms.once(app.withUser(this::copy)));
        routes.post("/offers/{id}/remove", app.withUser(this::remove));
        routes.post("/offers/{id}/restore", app.withUser(this::restore));
    }

    private void compare(UserContext user, Context context) {
        var page = new ComparisonPresenter(user.journal());
        compare(user, context, page, page.rateForm());
    }

    private void compare(
            UserContext user, Context context, ComparisonPresenter page, Optional<ExchangeRateForm> rates) {
        OffersView view = page.view(context, rates, removed(user, context));
        app.show(context, "career/offers/offers", "Offers", Section.JOBS, view);
    }

    private void saveRates(UserContext user, Context context) {
        var page = new ComparisonPresenter(user.journal());
        Optional<ExchangeRateForm> rates = page.rateForm().map(form -> form.sent(context));
        LocalDate today = app.today();
        Optional<Map<String, String>> wishes = rates.flatMap(form -> form.read(today));
        if (rates.isPresent() && wishes.isEmpty()) {
            context.status(OfferPreferences.status(rates.get().form()));
            compare(user, context, page, rates);
            return;
        }
        wishes.ifPresent(fields -> OfferPreferences.put(user.journal(), fields, app.now()));
        context.redirect("/offers", HttpStatus.SEE_OTHER);
    }

    private Optional<OffersView.Removed> removed(UserContext user, Context context) {
        return FormParams.query(context, "removed")
                .flatMap(offers(user)::find)
                .filter(JournalEntry::removed)
                .map(entry -> new OffersView.Removed(
                        entry.id(), new OfferForm(entry.body().fields()).value("company")));
    }

    /// Other pages may prefill the company.
    private void add(UserContext user, Context context) {
        String company = context.queryParam("company");
        Map<String, String> fields = company == null ? Map.of() : Map.of("company", company);
        form(user, context, "", new OfferForm(fields), false, false);
    }

    private void edit(UserContext user, Context context) {
        JournalEntry<Fields> entry = entry(user, context);
        form(user, context, entry.id(), OfferForm.stored(entry.body().fields()), true, false);
    }

    /// @param complains whether to show validation errors
    /// @param outdated whether another version was saved in the meantime
    private void form(
            UserContext user, Context context, String id, OfferForm form, boolean complains, boolean outdated) {
        String company = form.value("company");
        String title = id.isEmpty() ? "Add an offer" : company.isEmpty() ? "Edit offer" : company;
        var view = new OfferView(
                id,
                title,
                complains ? form : new Form(form.values()),
                form.hasOptions(),
                offers(user)
                        .find(id)
                        .flatMap(
                                entry -> OfferForm.stored(entry.body().fields()).saved())
                        .map(offer -> OfferChartBuilder.alone(id, offer)),
                FormParams.seen(offers(user).find(id).map(JournalEntry::at)),
                outdated);
        app.show(context, "career/offers/offer", title, Section.JOBS, view);
    }

    private void saveAgain(UserContext user, Context context) {
        save(user, context, entry(user, context).id());
    }

    private void save(UserContext user, Context context, String id) {
        Map<String, String> fields = FormParams.typed(context, OfferForm.FIELDS, OfferForm.CHARACTERS_MAX);
        var form = new OfferForm(fields);
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            form(user, context, offers(user).find(id).isPresent() ? id : "", form, true, false);
            return;
        }
        Optional<JournalEntry<Fields>> before =
                offers(user).find(id).filter(entry -> !entry.body().fields().equals(fields));
        if (before.filter(entry -> FormParams.isOutdated(context, entry.at())).isPresent()) {
            context.status(HttpStatus.CONFLICT);
            form(user, context, id, form, false, true);
            return;
        }
        boolean wasReal = offers(user)
                .find(id)
                .filter(entry -> !ExampleOffers.isExample(entry.body().fields()))
                .isPresent();
        if (!wasReal && !ExampleOffers.isExample(fields)) {
            new ApplicationOffers(user).received(form.value("company"), app.today(), app.now());
        }
        add(user, id, fields);
        user.drafts().closeForm(context);
        context.redirect("/offers", HttpStatus.SEE_OTHER);
    }

    /// Stores the answer to the comparison's question with the offer, and leaves its other fields alone.
    private void saveRenewal(UserContext user, Context context) {
        JournalEntry<Fields> entry = entry(user, context);
        String answer = FormParams.field(context, "renews");
        if (!answer.matches("true|false")) {
            throw Refusals.invalid("No answer", "Go back, and choose whether the grant renews.");
        }
        if (!entry.removed()) {
            Map<String, String> fields = new HashMap<>(entry.body().fields());
            fields.put("renews", answer);
            add(user, entry.id(), fields);
        }
        context.redirect("/offers", HttpStatus.SEE_OTHER);
    }

    private void download(UserContext user, Context context) {
        JournalEntry<Fields> entry = entry(user, context);
        context.header("Content-Disposition", "attachment; filename=\"offer.yaml\"")
                .contentType("application/yaml; charset=utf-8")
                .result(OfferForm.stored(entry.body().fields()).yaml());
    }

    private void copy(UserContext user, Context context) {
        String id = id();
        add(user, id, entry(user, context).body().fields());
        context.redirect("/offers/" + id, HttpStatus.SEE_OTHER);
    }

    private void remove(UserContext user, Context context) {
        String id = entry(user, context).id();
        offers(user).remove(id, app.now());
        context.redirect("/offers?removed=" + id, HttpStatus.SEE_OTHER);
    }

    private void restore(UserContext user, Context context) {
        offers(user).restore(entry(user, context).id(), app.now());
        context.redirect("/offers", HttpStatus.SEE_OTHER);
    }

    private void addExamples(UserContext user, Context context) {
        ExampleOffers.all().forEach(fields -> add(user, id(), fields));
        context.redirect("/offers", HttpStatus.SEE_OTHER);
    }

    private void weigh(UserContext user, Context context) {
        Map<String, String> wishes = new HashMap<>(OfferPreferences.of(user.journal()));
        for (String name : context.formParamMap().keySet()) {
            String value = FormParams.field(context, name);
            if (name.matches("(weight|rate)-[a-z]+(-[0-9a-z]{16,40})?")
                    && value.matches("[0-5]")
                    // An unchanged field must not overwrite what another tab saved.
                    && !value.equals(context.formParam(name + "-was"))) {
                wishes.put(name, value);
            }
        }
        OfferPreferences.put(user.journal(), wishes, app.now());
        context.redirect("/offers#fit", HttpStatus.SEE_OTHER);
    }

    private void add(UserContext user, String id, Map<String, String> fields) {
        offers(user).put(id, new Fields(fields), app.now());
    }

    private String id() {
        return app.newId().text();
    }

    private JournalEntry<Fields> entry(UserContext user, Context context) {
        return offers(user)
                .find(context.pathParam("id"))
                .orElseThrow(() -> Refusals.notFound("No such offer", "This offer doesn't exist."));
    }

    private static JournalEntries<Fields> offers(UserContext user) {
        return user.journal().entries(OfferEntries.OFFER);
    }
}
