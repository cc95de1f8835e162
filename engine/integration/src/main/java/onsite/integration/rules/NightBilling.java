package onsite.integration.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigDecimal;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Currency;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Request;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Rules;
import onsite.integration.scenario.ScenarioFault;
import onsite.integration.scenario.ScenarioItem;
import onsite.integration.scenario.ScenarioLog;

/// Night billing: list invoices, charge them through a bad night, and ship on webhooks. [MarigoldApi] answers.
final class NightBilling implements Rules {
    private static final String WEBHOOK_SECRET = "whsec_practice";
    private static final String SIGNATURE = "Marigold-Signature";
    private static final int DELIVERIES_MAX = 5;

    /// The first three lose a unit as floating-point numbers.
    private static final List<Invoice> USUAL = List.of(
            new Invoice(1999, "USD", "open"),
            new Invoice(435, "EUR", "open"),
            new Invoice(1005, "KWD", "open"),
            new Invoice(2500, "JPY", "open"));

    private final ScenarioLog<Invoice> log;
    private final MarigoldApi api;

    /// In the order of the parts that bring them.
    enum Fault implements ScenarioFault {
        EMPTY_PAGE,
        EDITED,
        ADDED_LATE,
        DECLINED,
        BUSY,
        ERROR_BEFORE,
        ERROR_AFTER,
        CLOSED_BEFORE,
        CLOSED_AFTER,
        TOKEN_ENDS,
        OUTAGE,
        KILLED,
        SENT_TWICE,
        SENT_AT_ONCE,
        REFUND_FIRST,
        FORGED,
        FORGED_FIRST,
        REPLAYED,
        DELAYED,
        WAREHOUSE_CLOSED,
        // These move an item's other faults from its charge to another request.
        AT_SIGN_IN,
        ON_ITS_PAGE
    }

    /// @param units of the currency's smallest unit
    record Invoice(long units, String currency, String status) {
        String amount() {
            return BigDecimal.valueOf(units, Currency.getInstance(currency).getDefaultFractionDigits())
                    .toPlainString();
        }

        boolean isOpen() {
            return status.equals("open");
        }
    }

    NightBilling(ScenarioLog<Invoice> log) {
        this.log = log;
        api = new MarigoldApi(log);
    }

    static List<ScenarioItem<Invoice>> items(int part, int seed, Random random) {
        boolean even = seed % 2 == 0;
        // A restart gives a second chance, which would hide a program that gives up.
        Fault lastAtNight = even ? Fault.KILLED : Fault.OUTAGE;
        List<Fault> lastOfPart = List.of(Fault.ADDED_LATE, Fault.DECLINED, lastAtNight, Fault.WAREHOUSE_CLOSED);
        var all = List.copyOf(EnumSet.range(part < 4 ? Fault.EMPTY_PAGE : Fault.SENT_TWICE, lastOfPart.get(part - 1)));
        var mixable = all.stream().filter(each -> each.compareTo(Fault.OUTAGE) < 0);
        var sets = new ArrayList<>(ScenarioFault.spread(all, mixable.toList(), 3, random));
        if (part == 3) {
            Fault before = even ? Fault.ERROR_BEFORE : Fault.CLOSED_BEFORE;
            Fault after = even ? Fault.ERROR_AFTER : Fault.CLOSED_AFTER;
            sets.add(List.of(Fault.BUSY, Fault.BUSY, before, before, before, after));
            for (Fault place : List.of(Fault.AT_SIGN_IN, Fault.ON_ITS_PAGE)) {
                sets.add(List.of(place, Fault.TOKEN_ENDS, Fault.BUSY, before, before, before, before));
            }
            sets.addFirst(List.of(Fault.ON_ITS_PAGE, Fault.OUTAGE));
        } else if (part == 4) {
            sets.add(List.of(Fault.TOKEN_ENDS));
        }
        List<ScenarioItem<Invoice>> items =
                ScenarioItem.numbered(1, sets, n -> USUAL.get((n - 1 + seed) % USUAL.size()));
        for (String status : part < 4 ? List.of("paid", "void", "open") : List.of("open")) {
            items.add(new ScenarioItem<>(items.size() + 1, new Invoice(1200, "USD", status), List.of()));
        }
        return items;
    }

    @Override
    public Response answer(Exchange exchange) {
        return api.answer(exchange);
    }

    @Override
    public void play(Program program) throws IOException, InterruptedException {
        program.setVariable("API_SECRET", MarigoldApi.SECRET);
        program.setVariable("WEBHOOK_SECRET", WEBHOOK_SECRET);
        program.loseFilesWhenKilled();
        if (log.part() < 4) {
            checkInvoices(program.run(log.part() == 1 ? "report" : "collect"));
        } else {
            program.listen("listen");
            for (ScenarioItem<Invoice> charge : log.items()) {
                sendEvents(program, charge);
            }
        }
    }

    private void checkInvoices(List<String> printed) {
        for (ScenarioItem<Invoice> item : log.items()) {
            String id = "in_" + item.number();
            Exchange listing = api.listed.get(item);
            boolean settled = log.part() == 1 || api.charged.containsKey(item) || api.declined.containsKey(item);
            if (item.data().isOpen() && listing == null) {
                String message = "You never got " + id + ", because you stopped before the end of the list.";
                api.lastPage.ifPresentOrElse(
                        page -> log.fail("unread", item, message, page),
                        () -> log.fail("unread", item, "You never read the list of invoices."));
            } else if (item.data().isOpen() && listing != null && !settled) {
                Exchange last = log.exchanges().getLast();
                log.fail("not-charged", item, id + " is open, but was never charged.", listing, last);
            }
        }
        new PrintedLines<>(log, "in_", api.listed).check(printed, this::line, _ -> "");
    }

    private Optional<String> line(ScenarioItem<Invoice> item) {
        Invoice invoice = item.data();
        if (!invoice.isOpen()) {
            return Optional.empty();
        }
        if (log.part() == 1) {
            return Optional.of(invoice.amount() + " " + invoice.currency());
        }
        return Optional.of(api.charged.containsKey(item) ? "charged" : "declined");
    }

    private void sendEvents(Program program, ScenarioItem<Invoice> charge) throws IOException, InterruptedException {
        if (charge.has(Fault.FORGED_FIRST)) {
            for (String type : List.of("refunded", "succeeded")) {
                forge(program, charge, event(charge, type, log.now(), "guess"), "signed with the wrong key");
            }
        }
        if (charge.has(Fault.FORGED)) {
            forge(program, charge, event(charge, "succeeded", log.now(), "guess"), "signed with the wrong key");
            Request unsigned = Request.withText("POST /events", body(charge, "succeeded"));
            forge(program, charge, unsigned, "not signed");
            String time = "t=" + log.now().getEpochSecond();
            for (String header : List.of("nonsense", time, time + ",v1=", "t=soon,v1=5f1c")) {
                forge(program, charge, unsigned.withHeader(SIGNATURE, header), "signed with “" + header + "”");
            }
        } else if (charge.has(Fault.REPLAYED)) {
            // No clock that a program can read is behind the real one.
            Instant earlier = Instant.now().minusSeconds(305);
            forge(program, charge, event(charge, "succeeded", earlier, WEBHOOK_SECRET), "signed 305 seconds ago");
        } else if (charge.has(Fault.REFUND_FIRST)) {
            api.refunds.put(charge, deliver(program, charge, "refunded"));
            deliver(program, charge, "succeeded");
            deliver(program, charge, "succeeded");
        } else {
            var copies = new ArrayList<Exchange>();
            if (charge.has(Fault.SENT_AT_ONCE)) {
                program.hold(request -> request.route().equals("POST /v1/shipments"));
            }
            copies.add(post(program, charge, "succeeded"));
            if (charge.has(Fault.SENT_AT_ONCE) || charge.has(Fault.SENT_TWICE)) {
                copies.add(post(program, charge, "succeeded"));
            }
            program.release();
            for (Exchange copy : copies) {
                Exchange accepted = untilAccepted(program, charge, "succeeded", copy);
                if (!api.shipped.containsKey(charge)) {
                    String message = "You accepted the event, but never shipped ch_" + charge.number() + ".";
                    log.fail("not-shipped", charge, message, accepted);
                }
            }
            if (charge.has(Fault.SENT_TWICE)) {
                api.refunds.put(charge, deliver(program, charge, "refunded"));
                deliver(program, charge, "succeeded");
            }
        }
    }

    private Exchange deliver(Program program, ScenarioItem<Invoice> charge, String type)
            throws IOException, InterruptedException {
        return untilAccepted(program, charge, type, post(program, charge, type));
    }

    /// "Busy, try later" is a right answer, too.
    private Exchange untilAccepted(Program program, ScenarioItem<Invoice> charge, String type, Exchange first)
            throws IOException, InterruptedException {
        Exchange delivery = first;
        for (int sent = 1; sent < DELIVERIES_MAX && !delivery.response().succeeded(); sent++) {
            delivery = post(program, charge, type);
        }
        if (!delivery.response().succeeded()) {
            log.fail("refused", charge, "You didn't accept a real event, although it was sent five times.", delivery);
        }
        return delivery;
    }

    private Exchange post(Program program, ScenarioItem<Invoice> charge, String type)
            throws IOException, InterruptedException {
        int age = charge.has(Fault.DELAYED) ? 295 : 0;
        return program.send(
                event(charge, type, log.now().minusSeconds(age), WEBHOOK_SECRET),
                sent -> sent.showRequest("charge." + type + " ch_" + charge.number())
                        .note(age == 0 ? "" : "signed " + age + " seconds ago"));
    }

    private void forge(Program program, ScenarioItem<Invoice> charge, Request event, String flaw)
            throws IOException, InterruptedException {
        Exchange forgery = program.send(
                event,
                sent -> sent.showRequest(event.field("type") + " ch_" + charge.number())
                        .note(flaw));
        if (forgery.response().status() != 400) {
            log.fail("forged", charge, "An event that was " + flaw + " has to get 400.", forgery);
        }
    }

    /// The spacing is uneven, so that a body that's parsed and written again gets another signature.
    private static String body(ScenarioItem<Invoice> charge, String type) {
        int id = 2 * charge.number() - (type.equals("succeeded") ? 1 : 0);
        return "{\"id\":\"evt_%s\", \"type\":\"charge.%s\", \"charge\":\"ch_%s\"}".formatted(id, type, charge.number());
    }

    private static Request event(ScenarioItem<Invoice> charge, String type, Instant time, String secret) {
        String body = body(charge, type);
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
            String signature =
                    HexFormat.of().formatHex(mac.doFinal((time.getEpochSecond() + "." + body).getBytes(UTF_8)));
            return Request.withText("POST /events", body)
                    .withHeader(SIGNATURE, "t=" + time.getEpochSecond() + ",v1=" + signature);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
