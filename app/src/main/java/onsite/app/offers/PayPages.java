package onsite.app.offers;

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
import onsite.career.offer.Amounts;
import onsite.career.offer.Money;
import onsite.career.typed.Amount;
import onsite.career.typed.Reading;
import onsite.career.typed.Typed;
import onsite.exercise.interview.Span;

/// Routes for the pay page: market data, the candidate's own data points, and their private goal and minimum.
public final class PayPages implements Routes {
    private static final Currency DOLLARS = Currency.getInstance("USD");
    private static final List<String> POINT = List.of("company", "level", "place", "total", "source");
    public static final List<String> PRIVATE = List.of("goal", "limit", "currency");

    private final House house;

    public PayPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/pay", this::show);
        routes.post("/pay", this::addPoint);
        routes.post("/pay/private", this::keep);
        routes.post("/pay/{id}/remove", this::removePoint);
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        show(visit, context, new Form(wishes(visit)));
    }

    /// The saved preferences, with a default currency filled in.
    private static Map<String, String> wishes(Visit visit) {
        Map<String, String> wishes = new HashMap<>(Wishes.of(visit.journal()));
        wishes.putIfAbsent(
                "currency",
                Wishes.currency(wishes, new ComparisonPage(visit.journal()).offers())
                        .getCurrencyCode());
        return wishes;
    }

    private void show(Visit visit, Context context, Form form) {
        Optional<PayTable> table = PayTable.read(house.content().root());
        int place = table.map(PayTable::places).orElse(List.of()).stream()
                .map(PayTable.Place::name)
                .toList()
                .indexOf(context.queryParam("place"));
        var view = new PayView(
                table.flatMap(found -> headline(found, Math.max(0, place))).orElse("What companies pay"),
                table,
                Math.max(0, place),
                table.map(found -> rows(found, Math.max(0, place))).orElse(List.of()),
                points(visit).current().stream().map(PayPages::point).toList(),
                form,
                Wishes.of(visit.journal()));
        house.show(context, "offers/pay", "What companies pay", Chrome.Section.JOBS, view);
    }

    /// The range of the middle level.
    static Optional<String> headline(PayTable table, int place) {
        if (table.companies().isEmpty() || table.levels().isEmpty()) {
            return Optional.empty();
        }
        int level = table.levels().size() / 2;
        Span percent = table.places().get(place).percent();
        var pay = table.companies().stream()
                .mapToInt(each -> each.pay().get(level))
                .summaryStatistics();
        return Optional.of("%s roles pay %s to %s."
                .formatted(
                        table.levels().get(level),
                        rounded(pay.getMin() * percent.least()),
                        rounded(pay.getMax() * percent.most())));
    }

    private static List<PayView.Row> rows(PayTable table, int place) {
        Span percent = table.places().get(place).percent();
        return table.companies().stream()
                .map(company -> new PayView.Row(
                        company.name(),
                        company.levels(),
                        company.pay().stream().map(pay -> words(pay, percent)).toList()))
                .toList();
    }

    /// Rounded to the nearest $5K, because the numbers aren't more exact than that.
    private static String words(int thousands, Span percent) {
        String least = rounded(thousands * percent.least());
        return percent.least() == percent.most() ? least : least + "–" + rounded(thousands * percent.most());
    }

    private static String rounded(int thousandPercents) {
        return Amounts.words(Money.of(Math.round(thousandPercents / 500.0) * 5000L), DOLLARS);
    }

    private static PayView.Point point(Entry<Fields> entry) {
        Map<String, String> fields = entry.body().fields();
        return new PayView.Point(
                entry.id(),
                fields.getOrDefault("company", ""),
                Wishes.Sum.saved(fields.getOrDefault("total", ""), DOLLARS)
                        .map(Wishes.Sum::words)
                        .orElse(""),
                Stream.of("level", "place", "source")
                        .map(field -> fields.getOrDefault(field, ""))
                        .filter(value -> !value.isEmpty())
                        .collect(Collectors.joining(", ")));
    }

    private void addPoint(Context context) {
        Visit visit = house.visit(context);
        Map<String, String> fields = Forms.typed(context, POINT, OfferForm.CHARACTERS_MAX);
        Map<String, String> shown = wishes(visit);
        shown.putAll(fields);
        var form = new Form(shown);
        form.require("company", "Enter the name of the company.");
        form.read("total", text -> Typed.salary(text, Optional.empty()));
        form.require("total", "Enter what somebody earns per year, such as 250K.");
        if (isRight(visit, context, form)) {
            String id = SubmissionId.next(house.now(), house.random()).text();
            points(visit).put(id, new Fields(fields), house.now());
            context.redirect("/pay#own", HttpStatus.SEE_OTHER);
        }
    }

    private void keep(Context context) {
        Visit visit = house.visit(context);
        Form form = Wishes.changed(Wishes.of(visit.journal()), context, PRIVATE);
        Currency currency =
                form.read("currency", Typed::currency).orElseGet(() -> Wishes.currency(wishes(visit), List.of()));
        Optional<Amount> goal = form.read("goal", text -> Typed.salary(text, Optional.of(currency)));
        Optional<Amount> limit = form.read("limit", text -> Typed.salary(text, Optional.of(currency)));
        if (goal.isPresent() && limit.isPresent()) {
            askForCurrency(form, "goal", goal.get(), limit.get(), currency);
            askForCurrency(form, "limit", limit.get(), goal.get(), currency);
        }
        if (isRight(visit, context, form)) {
            Map<String, String> wishes = new HashMap<>(form.values());
            wishes.put("currency", currency.getCurrencyCode());
            Wishes.put(visit.journal(), wishes, house.now());
            context.redirect("/pay#private", HttpStatus.SEE_OTHER);
        }
    }

    /// A currency typed in one field may well be meant for both.
    private static void askForCurrency(Form form, String field, Amount amount, Amount other, Currency usual) {
        Currency named = other.currency().orElse(usual);
        if (amount.currency().isEmpty() && !named.equals(usual)) {
            String text = form.value(field);
            form.accept(
                    field,
                    Reading.ask(
                            "Is %s in %s, like your other number, or in %s?".formatted(text, named, usual),
                            Reading.Choice.of(text + " " + named),
                            Reading.Choice.of(text + " " + usual)));
        }
    }

    /// Shows the form again if it has errors.
    private boolean isRight(Visit visit, Context context, Form form) {
        if (form.hasComplaints()) {
            context.status(Wishes.status(form));
            show(visit, context, form);
        }
        return !form.hasComplaints();
    }

    private void removePoint(Context context) {
        Visit visit = house.visit(context);
        String id = context.pathParam("id");
        if (points(visit).find(id).isEmpty()) {
            throw new Refusal(404, "No such number", "This data point doesn't exist.");
        }
        points(visit).remove(id, house.now());
        context.redirect("/pay#own", HttpStatus.SEE_OTHER);
    }

    private static Entries<Fields> points(Visit visit) {
        return visit.journal().entries(Kind.DATA_POINT);
    }
}
