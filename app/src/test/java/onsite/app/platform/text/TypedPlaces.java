package onsite.app.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedPractice;
import onsite.app.Server;
import onsite.app.career.offers.OfferEntries;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Store;
import onsite.career.application.TrackedApplication;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;

/// The forms, files and commands that take each kind of value, for [TypedValuesTest].
final class TypedPlaces implements AutoCloseable {
    /// @param text what Onsite then shows or has stored, or else its complaints
    record Outcome(boolean isAccepted, String text) {}

    interface Entering {
        Outcome enter(String text) throws Exception;
    }

    record Place(String name, Entering entering) {
        Outcome enter(String text) throws Exception {
            try {
                return entering.enter(text);
            } catch (RuntimeException | AssertionError e) {
                // So that one run shows every place that fails.
                return new Outcome(false, "the test failed with " + e.getClass());
            }
        }
    }

    private static final String OPTIONS = "options=50000&strike=2&all-shares=100M";
    private static final String PLAN = "company=meta&level=senior&language=java";

    private final Path home;
    private final MovedClock clock;
    private final CommandContext context;
    private final Server server;
    private final ApiClient api;
    private final Store store;
    private final String offer;
    private final String application;
    private int imports;

    TypedPlaces(Path home, MovedClock clock) throws Exception {
        this.home = home;
        this.clock = clock;
        context = RecordedPractice.surroundings(home, clock, System.out);
        server = Server.start(context, 0);
        api = new ApiClient(server);
        store = Store.open(context.home().database());
        api.form("/offers", fields("company=Acme&base=100K"));
        offer = "/offers/"
                + store.journal()
                        .entries(OfferEntries.OFFER)
                        .current()
                        .getFirst()
                        .id();
        api.form("/applications", fields("company=Acme&on=2026-11-01"));
        application = "/applications/" + application("Acme").id();
    }

    @Override
    public void close() {
        store.close();
        server.close();
    }

    /// @param kind such as `count`, or `money` and its currency
    List<Place> of(String kind) {
        return switch (kind) {
            case "price" ->
                List.of(
                        offer("price", "shares=1000"),
                        offer("strike", OPTIONS),
                        offer("preferred-price", OPTIONS + "&preferences=120M"),
                        file("strike", "options:\n  shares: 50000\n  fullyDilutedShares: 10M\n  strike: "),
                        file("price", "equity:\n  grants:\n  - shares: 1000\n    price: "),
                        rate("fx-USD"),
                        compare("--rate", "EUR="));
            case "percent" ->
                List.of(
                        offer("bonus", ""),
                        offer("dilution", OPTIONS),
                        file("bonusPercent", "bonusPercent: "),
                        compare("--share-price", ""),
                        call("bonus", ""),
                        letter("bonus", ""),
                        letter("first-year", "stock=400K"));
            case "count" ->
                List.of(
                        offer("shares", "price=20"),
                        offer("options", OPTIONS),
                        offer("all-shares", OPTIONS + "&options=100"),
                        offer("preferred-shares", OPTIONS + "&options=100&all-shares=30000&preferences=1M"),
                        file("shares", "equity:\n  grants:\n  - price: 20\n    shares: "));
            case "months" ->
                List.of(
                        offer("cliff", "stock=400K"),
                        offer("option-cliff", OPTIONS),
                        file("cliffMonths", "equity:\n  grants:\n  - value: 400K\n    cliffMonths: "));
            case "date" ->
                List.of(
                        form(application, "date", "company=Acme&next=interview", this::dates),
                        csv("Interview", "", false),
                        csv("Interview", "", true),
                        form("/plan", "date", PLAN + "&hours=2", this::target),
                        plan("--date", "--hours", "2"));
            case "past" ->
                List.of(
                        form(
                                "/applications",
                                "on",
                                "company=New",
                                () -> application("New").since()),
                        form(
                                application + "/since",
                                "on",
                                "",
                                () -> application("Acme").since()),
                        csv("Applied", "", false),
                        csv("Applied", "", true),
                        rate("fx-USD-on"),
                        compare("--rate-date", ""));
            case "time" ->
                List.of(
                        form(application, "time", "company=Acme&next=interview&date=2027-03-12", this::dates),
                        csv("Interview\tTime", "2027-03-12\t", false),
                        csv("Interview\tTime", "2027-03-12\t", true));
            case "duration" ->
                List.of(
                        form("/plan", "hours", PLAN + "&date=2026-12-01", this::target),
                        plan("--hours", "--date", "2026-12-01"),
                        form(
                                "/plan/exercises",
                                "minutes",
                                "name=Race&difficulty=easy",
                                () -> store.journal()
                                        .entries(CustomExercise.KIND)
                                        .current()
                                        .getLast()
                                        .body()
                                        .minutes()));
            case "name" ->
                List.of(
                        letter("to", ""),
                        form(
                                application,
                                "contact",
                                "company=Acme",
                                () -> parts(
                                        api.get(application + "/write/status").body(), "(Hi[ ,][^\n]*)")));
            default -> money("currency=" + kind.substring("money ".length()));
        };
    }

    private List<Place> money(String currency) {
        String key = currency.replace("=", ": ") + "\n";
        List<Place> places = new ArrayList<>();
        places.add(offer("base", ""));
        Stream.of("sign-on-1", "sign-on-2", "stock", "refresher", "benefits", "bonus")
                .forEach(field -> places.add(offer(field, currency)));
        places.add(offer("preferences", currency + "&" + OPTIONS));
        places.add(file("base", "base: "));
        places.add(file("signOn", key + "signOn:\n- "));
        places.add(file("value", key + "equity:\n  grants:\n  - value: "));
        places.add(file("benefitsPerYear", key + "benefitsPerYear: "));
        places.add(form("/pay", "total", "company=Acme", this::lastPoint));
        places.add(form("/pay/private", "limit", "currency=USD", this::limit));
        places.add(call("base", "currency=USD"));
        Stream.of("stock", "sign-on").forEach(field -> places.add(call(field, currency)));
        places.add(new Place("call: amount-stock", text -> say(currency, text)));
        places.add(letter("want-stock", currency));
        places.add(letter("want-relocation", currency));
        places.add(letter("rival-average", currency + "&rival=Other&base=50K&want-base=55K"));
        places.add(letter("current", currency + "&base=50K&want-base=55K"));
        return places;
    }

    /// Later names replace earlier ones.
    private static Map<String, String> fields(String query) {
        Map<String, String> fields = new HashMap<>();
        Stream.of(query.split("&"))
                .filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> fields.put(pair[0], pair[1]));
        return fields;
    }

    private static String parts(String page, String pattern) {
        return Pattern.compile(pattern, Pattern.DOTALL)
                .matcher(page)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.joining(" "));
    }

    private HttpResponse<String> post(String address, String field, String rest, String text) throws Exception {
        clock.pass(Duration.ofMillis(10));
        Map<String, String> fields = fields(rest);
        fields.put(field, text);
        return api.form(address, fields);
    }

    /// The text of all matching elements, with its white space as it was typed.
    private static String texts(String page, String selector) {
        return Jsoup.parse(page).select(selector).stream()
                .map(Element::wholeText)
                .collect(Collectors.joining(" "));
    }

    /// Also checks that the text is still in the form.
    private static Outcome refused(HttpResponse<String> response, String text) {
        assertThat(Jsoup.parse(response.body()).select("input").eachAttr("value"))
                .contains(text.strip());
        return new Outcome(false, texts(response.body(), ".complaint"));
    }

    private Place form(String address, String field, String rest, Callable<?> result) {
        return new Place(address.replaceFirst("[0-9a-z]{26}", "ID") + ": " + field, text -> {
            HttpResponse<String> response = post(address, field, rest, text);
            return response.statusCode() == 303
                    ? new Outcome(true, String.valueOf(result.call()))
                    : refused(response, text);
        });
    }

    private Place offer(String field, String rest) {
        return form(offer, field, "company=Acme&base=100K&" + rest, this::offers);
    }

    /// Without the forms, which show what was typed.
    private String offers() throws Exception {
        Element main = Jsoup.parse(api.get("/offers").body()).expectFirst("main");
        main.select("input").remove();
        return main.html();
    }

    private String limit() throws Exception {
        post(offer, "base", "company=Acme", "1000");
        String limit = parts(offers(), "your limit of ([^ <]*)");
        post("/pay/private", "limit", "", "");
        return limit;
    }

    private String lastPoint() throws Exception {
        String totals = texts(api.get("/pay").body(), "li:has(form[action$=/remove]) > b");
        return totals.substring(totals.lastIndexOf(' ') + 1);
    }

    private Place rate(String field) {
        Place rates = form("/offers/rates", field, "fx-USD=2", () -> parts(offers(), "Your rate: ([^<]*)"));
        return new Place(rates.name(), text -> {
            post(offer, "base", "company=Acme", "SGD 100K");
            post("/pay/private", "limit", "", "$100K");
            return rates.enter(text);
        });
    }

    private String opened(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseThrow().replaceFirst("#.*", "");
    }

    private Place call(String field, String rest) {
        return new Place("/negotiation: " + field, text -> {
            HttpResponse<String> response = post("/negotiation", field, "company=Acme&base=100K&" + rest, text);
            return response.statusCode() == 303
                    ? new Outcome(true, parts(api.get(opened(response)).body(), "offer you (.*?) Could"))
                    : refused(response, text);
        });
    }

    private Outcome say(String currency, String text) throws Exception {
        String call = opened(post("/negotiation", "base", "company=Acme&" + currency, "100K"));
        HttpResponse<String> response = post(call, "amount-stock", "seq=1&say=stock", text);
        return response.statusCode() == 303
                ? new Outcome(true, parts(api.get(call).body(), "Could you add a stock grant of ([^<?]*)\\?"))
                : refused(response, text);
    }

    private Place letter(String field, String rest) {
        return new Place("/counter-offer: " + field, text -> {
            HttpResponse<String> response =
                    post("/counter-offer", field, "company=Acme&base=100K&want-base=110K&write=yes&" + rest, text);
            String letter = texts(response.body(), "textarea");
            return letter.isEmpty() ? refused(response, text) : new Outcome(true, letter);
        });
    }

    private Ran run(String... words) {
        clock.pass(Duration.ofMillis(10));
        return Ran.of(context.environment(), context.userHome(), context.content(), clock, port -> port, words);
    }

    private static Outcome outcome(Ran ran, Callable<?> result) throws Exception {
        return ran.exit() == 0 ? new Outcome(true, String.valueOf(result.call())) : new Outcome(false, ran.err());
    }

    private String write(String name, String text) throws Exception {
        return Files.writeString(home.resolve(name), text).toString();
    }

    /// @param lines end where the value belongs
    private Place file(String key, String lines) {
        return new Place("offer file: " + key, text -> {
            String start = key.equals("base") ? "company: Acme\n" : "company: Acme\nbase: 100K\n";
            Ran ran = run("offers", "compare", "--json", write("offer.yaml", start + lines + text));
            return outcome(ran, ran::out);
        });
    }

    private Place compare(String option, String prefix) {
        return new Place("offers compare " + option, text -> {
            Ran ran = run(
                    "offers",
                    "compare",
                    option,
                    prefix + text,
                    option.equals("--rate") ? "--years=4" : "--rate=EUR=2",
                    write("a.yaml", "company: A\nbase: €100K"),
                    write("b.yaml", "company: B\nbase: 100K\nequity: {grants: [{value: 400K}]}"));
            return outcome(ran, ran::out);
        });
    }

    private Place plan(String option, String other, String value) {
        return new Place("plan " + option, text -> {
            Ran ran = run("plan", "--json", "--company", "meta", "--level", "senior", other, value, option, text);
            return outcome(ran, ran::out);
        });
    }

    private String target() {
        var target = store.journal().entries(StoredInterviewTarget.KIND).only().orElseThrow();
        var interviews = application("Meta").now().dates().stream()
                .map(each -> each.date())
                .toList();
        return interviews + " " + target.minutesADay();
    }

    private Place csv(String columns, String before, boolean isFile) {
        return new Place(
                (isFile ? "applications FILE: " : "/applications/import: ") + columns.replaceFirst(".*\t", ""),
                text -> {
                    String company = "Company " + imports++;
                    String table = "Company\t" + columns + "\n" + company + "\t" + before + text + "\n";
                    Callable<String> result = () -> application(company).since()
                            + " "
                            + application(company).now().dates();
                    if (isFile) {
                        return outcome(run("applications", write("table.csv", table)), result);
                    }
                    HttpResponse<String> response = api.importApplications(Map.of("table", table));
                    return response.statusCode() == 200
                            ? new Outcome(true, result.call())
                            : new Outcome(false, texts(response.body(), ":containsOwn(Line 2)"));
                });
    }

    private Object dates() {
        return application("Acme").now().dates();
    }

    /// The latest one of that company.
    private TrackedApplication application(String company) {
        return new ApplicationStore(store.journal())
                .all(ZoneId.systemDefault()).stream()
                        .filter(each -> each.company().equals(company))
                        .max(java.util.Comparator.comparing(TrackedApplication::id))
                        .orElseThrow();
    }
}
