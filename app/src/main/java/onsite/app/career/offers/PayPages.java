package onsite.app.career.offers;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.career.typed.ParsedAmount;
import onsite.exercise.interview.Company;

/// Routes for the pay page: market data, the candidate's own data points, and their private goal and minimum.
public record PayPages(AppContext app) implements Routes {
    private static final Currency DOLLARS = Currency.getInstance("USD");

    private static final List<String> POINT = List.of("company", "level", "place", "total", "source");
    public static final List<String> PRIVATE = List.of("goal", "limit", "currency");

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/pay", app.withUser(this::show));
        routes.post("/pay", RepeatedForms.once(app.withUser(this::addPoint)));
        routes.post("/pay/private", app.withUser(this::keep));
        routes.post("/pay/{id}/remove", app.withUser(this::removePoint));
    }

    private void show(UserContext user, Context context) {
        show(user, context, new Form(wishes(user)));
    }

    /// The saved preferences, with a default currency filled in.
    private static Map<String, String> wishes(UserContext user) {
        Map<String, String> wishes = new HashMap<>(OfferPreferences.of(user.journal()));
        wishes.putIfAbsent(
                "currency",
                OfferPreferences.currency(wishes, new ComparisonPresenter(user.journal()).offers())
                        .getCurrencyCode());
        return wishes;
    }

    private void show(UserContext user, Context context, Form form) {
        Optional<MarketPayTable> table = MarketPayTable.read(app.content().root());
        int place = table.map(MarketPayTable::places).orElse(List.of()).stream()
                .map(MarketPayTable.Place::name)
                .toList()
                .indexOf(context.queryParam("place"));
        var view = new PayView(
                table,
                Math.max(0, place),
                user.level(),
                others(table),
                points(user).current().stream().map(PayPages::point).toList(),
                form,
                OfferPreferences.of(user.journal()));
        app.show(context, "career/offers/pay", "What companies pay", Section.JOBS, view);
    }

    private List<String> others(Optional<MarketPayTable> table) {
        List<String> covered = table.map(MarketPayTable::companies).orElse(List.of()).stream()
                .map(MarketPayTable.Company::name)
                .toList();
        return app.interview().companies().values().stream()
                .filter(company -> !company.isKind())
                .map(Company::name)
                .filter(name -> !covered.contains(name))
                .sorted()
                .toList();
    }

    private static PayView.Point point(JournalEntry<Fields> entry) {
        Map<String, String> fields = entry.body().fields();
        return new PayView.Point(
                entry.id(),
                fields.getOrDefault("company", ""),
                OfferPreferences.Sum.saved(fields.getOrDefault("total", ""), DOLLARS)
                        .map(OfferPreferences.Sum::words)
                        .orElse(""),
                Stream.of("level", "place", "source")
                        .map(field -> fields.getOrDefault(field, ""))
                        .filter(value -> !value.isEmpty())
                        .collect(Collectors.joining(", ")));
    }

    private void addPoint(UserContext user, Context context) {
        Map<String, String> fields = FormParams.typed(context, POINT, OfferForm.CHARACTERS_MAX);
        Map<String, String> shown = wishes(user);
        shown.putAll(fields);
        var form = new Form(shown);
        form.require("company", "Enter the name of the company.");
        form.read("total", text -> InputParser.salary(text, Optional.empty()));
        form.require("total", "Enter what somebody earns per year, such as 250K.");
        if (isRight(user, context, form)) {
            String id = app.newId().text();
            points(user).put(id, new Fields(fields), app.now());
            user.drafts().closeForm(context);
            context.redirect("/pay#own", HttpStatus.SEE_OTHER);
        }
    }

    private void keep(UserContext user, Context context) {
        Form form = OfferPreferences.changed(OfferPreferences.of(user.journal()), context, PRIVATE);
        Currency currency = form.read("currency", InputParser::currency)
                .orElseGet(() -> OfferPreferences.currency(wishes(user), List.of()));
        Optional<ParsedAmount> goal = form.read("goal", text -> InputParser.salary(text, Optional.of(currency)));
        Optional<ParsedAmount> limit = form.read("limit", text -> InputParser.salary(text, Optional.of(currency)));
        if (goal.isPresent() && limit.isPresent()) {
            askForCurrency(form, "goal", goal.get(), limit.get(), currency);
            askForCurrency(form, "limit", limit.get(), goal.get(), currency);
        }
        if (isRight(user, context, form)) {
            Map<String, String> wishes = new HashMap<>(form.values());
            wishes.put("currency", currency.getCurrencyCode());
            OfferPreferences.put(user.journal(), wishes, app.now());
            context.redirect("/pay#private", HttpStatus.SEE_OTHER);
        }
    }

    /// A currency typed in one field may well be meant for both.
    private static void askForCurrency(
            Form form, String field, ParsedAmount amount, ParsedAmount other, Currency usual) {
        Currency named = other.currency().orElse(usual);
        if (amount.currency().isEmpty() && !named.equals(usual)) {
            String text = form.value(field);
            form.accept(
                    field,
                    ParseResult.ask(
                            "Is %s in %s, like your other number, or in %s?".formatted(text, named, usual),
                            ParseResult.Choice.of(text + " " + named),
                            ParseResult.Choice.of(text + " " + usual)));
        }
    }

    /// Shows the form again if it has errors.
    private boolean isRight(UserContext user, Context context, Form form) {
        if (form.hasComplaints()) {
            context.status(OfferPreferences.status(form));
            show(user, context, form);
        }
        return !form.hasComplaints();
    }

    private void removePoint(UserContext user, Context context) {
        String id = context.pathParam("id");
        if (points(user).find(id).isEmpty()) {
            throw Refusals.notFound("No such number", "This data point doesn't exist.");
        }
        points(user).remove(id, app.now());
        context.redirect("/pay#own", HttpStatus.SEE_OTHER);
    }

    private static JournalEntries<Fields> points(UserContext user) {
        return user.journal().entries(OfferEntries.DATA_POINT);
    }
}
